#!/usr/bin/env bats
# How a run ends early: by a recording that cannot be written, or by a hang-up.
# shellcheck disable=SC2154 # sim_start's and bats's
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }
teardown() { sim_end; }

@test "the run says so if the study cannot be marked as finished" {
    echo "CREATE TRIGGER refuse BEFORE UPDATE OF finished_utc_us ON study BEGIN SELECT RAISE(ABORT, 'no room'); END;" > refuse.sql
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --set limits.gate="$SHORT_GATE" --set limits.rejoin=10s --set pause.hold=0s \
        --set "cluster.command.start=[sh, -c, 'echo yellow > $sim/health; touch $sim/up-{node}']" \
        --set "hooks.after_trial=sqlite3 d.sqlite < refuse.sql"
    echo "$output"
    [[ $output == *yellow*"no room"* ]]
    [ "$(sqlite3 d.sqlite 'SELECT ended_by FROM session')" = failed ]
}

@test "a trial that cannot be stored is not called recovered" {
    echo "CREATE TRIGGER refuse BEFORE UPDATE OF outcome ON trial BEGIN SELECT RAISE(ABORT, 'no room'); END;" > refuse.sql
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --progress json --set "hooks.before_trial=sqlite3 d.sqlite < refuse.sql" \
        --set "hooks.after_trial=echo \$REJOIN_OUTCOME > told"
    echo "$output"
    [ "$status" -eq 3 ]
    [[ $output == *'"outcome":"aborted"'* && $output != *recovered* ]]
    [ "$(cat told)" = aborted ]
    all_up
}

@test "SIGHUP ends a run, except under nohup" {
    local hang_up="hooks.before_trial=kill -HUP \$PPID"
    run env --default-signal=HUP rejoin run "$sim/plan.yml" --yes --db d.sqlite --set "$hang_up"
    [ "$status" -eq 4 ]
    nohup rejoin run "$sim/plan.yml" --yes --db nohup.sqlite --set "$hang_up"
}
