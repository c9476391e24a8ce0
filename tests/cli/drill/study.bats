#!/usr/bin/env bats
# Studies of an existing cluster, where they need real signals, processes or files. The simulator has the rest.
# bats file_tags=thorough
# shellcheck disable=SC2016,SC2154,SC2030,SC2031 # for the inner shell; sim_start's and bats's; what a test changes is its own
bats_require_minimum_version 1.5.0
load study_common.bash

@test "each trial has its values, and the settings end as they were found" {
    put "{\"$RATE\": \"77mb\"}"
    settings_plan '.hooks.before_trial = "echo $REJOIN_VARIANT $(curl -fsS '"$(url)"'/_cluster/settings) >> seen"'
    study
    [ "$status" -eq 0 ]
    [ "$(persistent)" = "{\"$RATE\":\"77mb\"}" ]
    [ "$(sed -n 's/^200mb //p' seen | jq -r ".persistent | .[\"$RATE\"] + .[\"search.max_buckets\"]")" = 200mb100 ]
    [ "$(sed -n 's/^default //p' seen | jq -r ".persistent[\"$RATE\"]")" = null ]
    [[ $output == *'/2  200mb  n'?' stopped, n'?' elected, failover '* ]]
    # The lock names the original values.
    [ "$(grep -c '77mb.*search.max_buckets[^:]*: null' seen)" -eq 2 ]
    [ "$(sqlite3 s.sqlite 'SELECT action, variant, exit_code FROM v_application ORDER BY 1, 2' | xargs)" = \
        'apply|200mb|0 apply|default|0 restore||0' ]
    rejoin verify s.sqlite
}

@test "the result of run ends in a decision, with and without a cure" {
    # Without the tuning, the nodes have no master for 7 s after a stop.
    cat > stop.sh << 'END'
if ! grep -q tuned sim/info; then
    touch sim/masterless
    (sleep 7 && rm sim/masterless) > /dev/null 2>&1 &
fi
rm "sim/up-$1"
END
    hook_plan '.study.rto = "4s" | .cluster.command.stop = ["sh", "stop.sh", "{node}"]'
    study
    [ "$status" -eq 1 ]
    [[ $output == *'"tuned" met the RTO of 4 s with '*' to spare. "plain" missed it by up to '* ]]
    [ "${lines[-2]}" = "The study's verdict is Failed (objective) only because of \"plain\". The cluster was restored." ]

    db=none.sqlite study --set 'study.require=[rejoin.max<1ms]'
    [ "$status" -eq 1 ]
    [ "${lines[-2]}" = 'Failed: no variant has passed. The cluster was restored.' ]
}

@test "init writes a study that is long enough for a significance test" {
    local hook=(--set 'factors.variant=[a, b]' --set hooks.apply=true)
    written() {
        rm -f new.yml
        DOCKER_HOST=unix://$PWD/none rejoin init "$(url)" -o new.yml --set cluster.driver=command "$@" >&2
        sed -n 's/^ *\(trials\|block\|warmup\): \([0-9]*\).*/\2/p' new.yml | xargs
    }
    [ "$(written --set "factors.settings={$RATE: [40mb, 200mb]}")" = '12 2 0' ]
    [ "$(written "${hook[@]}")" = '12 2 1' ]
    [ "$(written "${hook[@]}" --set factors.until=rebuilt)" = '6 1 0' ]
    run --separate-stderr rejoin check new.yml
    [[ $output == *'each variant gets 6 turns'* ]]
    [[ $stderr != *significance* ]]
    run --separate-stderr rejoin check new.yml --set trials=5
    [[ $stderr == *'only 5 turns, but a significance test needs 6; set trials: 6'* ]]
}

@test "an unknown, transient or static setting is refused before any fault" {
    plan '.factors.settings = {"search.max_bucket": [1, 2]}'
    run rejoin check study.yml --connect
    [ "$status" -eq 3 ]
    [[ $output == *'no setting search.max_bucket; did you mean search.max_buckets?'* ]]

    plan '.factors.settings = {"search.max_buckets": [1, 2], "logger.org.elasticsearch.cluster": ["debug"]}'
    rejoin check study.yml --connect
    echo '{"search.max_buckets": "3"}' > "$sim/transient"
    run rejoin check study.yml --connect
    [ "$status" -eq 3 ]
    [[ $output == *'search.max_buckets has a transient value'* ]]

    echo cluster.publish.timeout > "$sim/static"
    plan '.factors.settings = {"cluster.publish.timeout": [null, "5s"]}'
    study
    [ "$status" -eq 3 ]
    [[ $output == *'cannot apply 5s'*'hooks.apply'* ]]
    [ "$(sqlite3 s.sqlite 'SELECT count(*) FROM trial')" -eq 0 ]
    [ "$(persistent)" = '{}' ]
}

@test "what somebody else sets during a trial stays, and that trial does not count" {
    settings_plan
    touch "$sim/start-waits"
    begin_study
    wait_for start_waits
    put "{\"$RATE\": \"5mb\"}"
    rm "$sim/start-waits"
    ends_with 3
    [ "$(persistent)" = "{\"$RATE\":\"5mb\"}" ]
    [ "$(sqlite3 s.sqlite 'SELECT outcome FROM trial')" = instrument_error ]
}

@test "settings are restored after SIGTERM, and by heal after kill -9" {
    settings_plan
    touch "$sim/start-waits"
    begin_study
    wait_for start_waits
    kill -TERM "$pid"
    rm "$sim/start-waits"
    ends_with 4
    [ "$(persistent)" = '{}' ]

    settings_plan '.hooks.after_trial = "kill -KILL $PPID"'
    db=killed.sqlite study
    [ "$status" -eq 137 ]
    [[ $(persistent) == *200mb* ]]
    rejoin heal killed.sqlite
    [ "$(persistent)" = '{}' ]
}

@test "a hook has several lines and the driver's variables, and its output stays private" {
    hook_plan '.cluster.command.env = "AGENT" | .hooks.restore = "sh apply.sh plain" |
        .hooks.apply = "echo \"$AGENT-$((40 + 2))\"\nsh apply.sh $REJOIN_VARIANT\n"'
    AGENT=kiwi study
    [ "$status" -eq 0 ]
    [ "$(sed -n 's/^end //p' applied | xargs)" = 'plain tuned plain' ]
    [ "$(grep -c kiwi-42 s.sqlite.hooks.log)" -eq 2 ]
    [ "$(stat -c %a s.sqlite.hooks.log)" = 600 ]
    [[ $output$(sqlite3 s.sqlite .dump) != *kiwi-42* ]]
    [[ $output == *'changed tuning from not set to tuned'* ]]
    [[ $output != *alike* ]]
    [ "$(persistent)" = '{}' ]
}

@test "a password in a hook that heal may run is refused" {
    local key
    for key in apply restore guard; do
        hook_plan ".hooks.$key = \"curl -u ops:kiwi-1234 search.invalid\""
        study
        [ "$status" -eq 2 ]
        [[ $output == *"hooks.$key: "*password* ]]
        [[ $output != *kiwi-1234* ]]
        run -2 rejoin check study.yml
        [[ $output == *"hooks.$key: "*password* && $output != *kiwi-1234* ]]
    done
}

@test "after Ctrl-C, the hook finishes and the cluster is restored" {
    hook_plan
    touch hold-tuned
    begin_study
    wait_for test -e held
    kill -INT "$pid"
    wait_for grep -q 'waiting for hooks.apply' said
    [[ $(< said) =~ s.sqlite.hooks.log.*kill\ --\ -([0-9]+) ]]
    kill -0 -- "-${BASH_REMATCH[1]}"
    rm held
    ends_with 4
    [ "$(tail -n 3 applied | xargs)" = 'end tuned begin plain end plain' ]
    [ "$(persistent)" = '{}' ]
}

@test "after SIGTERM, the cluster stays locked until heal runs the hook in the drill's folder" {
    hook_plan
    touch hold-tuned
    begin_study
    wait_for test -e held
    kill -TERM "$pid"
    wait_for grep -q 'waiting for hooks.apply' said
    rm held
    ends_with 5
    [ "$(tail -n 1 applied)" = 'end tuned' ]
    is_locked
    [ "$(verdict)" = node_left_down ]

    # Another account must agree to the hook first.
    cp s.sqlite copy.sqlite
    XDG_STATE_HOME=$PWD/other run -2 rejoin heal copy.sqlite < /dev/null
    # So must this one, if somebody has changed the folder.
    sqlite3 copy.sqlite "UPDATE session SET work_dir = '/'"
    run -2 rejoin heal copy.sqlite < /dev/null

    (cd sim && rejoin heal ../s.sqlite)
    [ "$(tail -n 1 applied)" = 'end plain' ]
    [ "$(persistent)" = '{}' ]
    study --resume
    [ "$status" -eq 0 ]
    [ "$(verdict)" = recovered ]
}

@test "a hook survives kill -9, and heal waits for it" {
    hook_plan
    touch hold-tuned
    begin_study
    wait_for test -e held
    kill -KILL "$pid"
    ends_with 137
    rejoin heal s.sqlite > said 2>&1 3>&- &
    pid=$!
    wait_for grep -q 'hook of an earlier run' said
    [ "$(tail -n 1 applied)" = 'begin tuned' ]
    rm held
    ends_with 0
    [ "$(tail -n 3 applied | xargs)" = 'end tuned begin plain end plain' ]
    [ "$(persistent)" = '{}' ]
}

@test "heal finds the hook's folder and log again if their names are not UTF-8, also from a moved recording" {
    mkdir $'caf\xe9'
    cd $'caf\xe9'
    ln -s ../sim ../apply.sh .
    hook_plan
    touch hold-tuned
    begin_study
    wait_for test -e held
    kill -KILL "$pid"
    ends_with 137
    mv s.sqlite s.sqlite-wal ..
    rejoin heal ../s.sqlite > said 2>&1 3>&- &
    pid=$!
    wait_for grep -q 'hook of an earlier run' said
    rm held
    ends_with 0
    [ "$(tail -n 3 applied | xargs)" = 'end tuned begin plain end plain' ]
}

@test "a hook runs on after limits.apply, and only --done all unlocks beside it" {
    hook_plan '.limits.apply = "2s"'
    touch hold-plain
    study
    [ "$status" -eq 5 ]
    [[ $output =~ with\ pid\ ([0-9]+) ]]
    kill -0 "${BASH_REMATCH[1]}"
    run -5 rejoin heal s.sqlite
    run -5 rejoin heal s.sqlite --done n1
    is_locked
    rejoin heal s.sqlite --done all
    [ "$(persistent)" = '{}' ]
    [ "$(cat applied)" = 'begin plain' ]
    rm held
    wait_for grep -q end applied
}

@test "if the first hook cannot be started, nothing stays locked" {
    local command
    for command in ./missing 'sh missing.sh' ./apply.sh; do
        rm -f s.sqlite
        hook_plan ".hooks.apply = \"$command\""
        study
        [ "$status" -eq 3 ]
        [ "$(persistent)" = '{}' ]
    done
}

@test "a hook that succeeds without undoing the change has not restored the cluster" {
    hook_plan '.hooks.restore = "test ! -e repaired || sh apply.sh plain"'
    study
    [ "$status" -eq 5 ]
    [[ $output == *'hooks.restore succeeded, but tuning is tuned, and was not set at the start'* ]]
    is_locked
    touch repaired
    rejoin heal s.sqlite
    [ "$(verdict)" = recovered ]
}

@test "after the guard has failed, no hook begins until it agrees" {
    hook_plan '.hooks.guard = "test ! -e no" | .hooks.after_trial = "touch no"'
    study
    [ "$status" -eq 5 ]
    run -5 rejoin heal s.sqlite
    [ "$(xargs < applied)" = 'begin plain end plain' ]
    rm no
    rejoin heal s.sqlite
    [ "$(persistent)" = '{}' ]
}
