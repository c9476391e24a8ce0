#!/usr/bin/env bats
# Every verb gives a drill the same verdict, and holds it to its own plan. tests/cases/drills/verdicts.txt has the
# exit codes of run.

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

# drill NAME ARGUMENT...: a simulated drill with these arguments of run, in NAME.sqlite
drill() {
    printf '$ cluster\n$ run order.seed=1 study.name=%s %s\n$ sql VACUUM INTO %s\n' "$1" "${*:2}" "'$PWD/$1.sqlite'" |
        simulate --script > "$1.txt"
}

verdicts() { rejoin metrics "$1" | grep -oP '^rejoin_verdict.*verdict="\K\w+' | xargs; }

# bats test_tags=slow
@test "all verbs agree on each drill, also after a merge" {
    simulate --keep "$PWD" 1-12
    drill passed study.rto=30s
    drill missed study.rto=100ms
    drill required 'study.require=[usable.max<100ms]' schema=4
    drill rejected
    rejoin sign rejected.sqlite --name 'A. Person' --decision rejected
    "$BATS_TEST_DIRNAME/verdicts.py" --archives 1 ./*.sqlite > counts
    cat counts
    for verdict in cluster_failed objective_missed passed rejected; do
        grep "^$verdict " counts
    done
}

@test "merged drills keep their own requirements; only --require applies to all" {
    drill spring 'study.require=[usable.max<60s]' study.rto=1m 'factors.fault=pause'
    drill autumn 'study.require=[usable.max<3s]'
    rejoin merge year.sqlite spring.sqlite autumn.sqlite
    [ "$(verdicts year.sqlite)" = "passed passed" ]
    rejoin gate year.sqlite > table
    [ "$(grep -oP '^usable\S+ +\w+' table | xargs)" = "usable.max<60s spring usable.max<3s autumn" ]
    [ "$(rejoin metrics year.sqlite | grep -c '^rejoin_requirement_passed.* 1$')" -eq 2 ]
    run rejoin gate year.sqlite --require 'usable.max<3s'
    [ "$status" -eq 1 ]
}

@test "a summary of drills with different verdicts names them" {
    drill spring study.rto=30s
    drill autumn study.rto=100ms
    rejoin summary spring.sqlite autumn.sqlite | tr -s '\n ' ' ' > said
    grep -F 'Verdict of "autumn": Failed (objective).' said
    grep -F 'Verdict of "spring": Passed.' said
}

@test "a changed recording has not passed" {
    drill changed study.rto=100ms
    sqlite3 changed.sqlite 'UPDATE study SET rto_us = 30000000'
    [ "$(verdicts changed.sqlite)" = not_verified ]
    rejoin list changed.sqlite --format csv | grep ',not_verified'
}

# script_says NAME: the verdict of the script for auditors
script_says() {
    python3 "$BATS_TEST_DIRNAME/../../../report/archive/audit.py" "$1.sqlite" \
        "$(sqlite3 "$1.sqlite" 'SELECT hex(head) FROM study_seal')" | grep -oP '^verdict +\K\w+'
}

@test "a drill whose master stays meets the objective, unless a failover went untimed" {
    drill follower factors.target=non_master
    drill kept factors.fault=partition factors.target=majority 'allow=[quorum_loss]'
    drill elected factors.fault=partition factors.target=each_zone 'allow=[quorum_loss,unavailable_indices]' \
        "'cluster.zones.nodes={a: [n2, n3], b: [n1]}'"
    rejoin merge all.sqlite follower.sqlite kept.sqlite elected.sqlite
    [ "$(verdicts all.sqlite)" = "passed passed undecided" ]
    [ "$(script_says follower) $(script_says kept) $(script_says elected)" = "Passed Passed Undecided" ]
}

@test "an objective that lies within a trial's interval is undecided" {
    drill probe
    middle=$(sqlite3 probe.sqlite "SELECT (lo_us + hi_us) / 2000 FROM metric WHERE metric = 'usable' AND origin = 'fault_issued'")
    drill close "study.rto=${middle}ms"
    [ "$(verdicts close.sqlite)" = undecided ]
    run rejoin gate close.sqlite
    [ "$status" -eq 6 ]
}

@test "what the first run has set is planned, and only later changes are deviations" {
    simulate --script << END
$ cluster
$ run study.ticket=CHG-17
$ sql VACUUM INTO '$PWD/first.sqlite'
$ run study.ticket=CHG-17 --resume trials=2 limits.rejoin=9m
$ sql VACUUM INTO '$PWD/resumed.sqlite'
END
    rejoin summary first.sqlite --full > said
    grep '^with --set .*study.ticket=CHG-17' said
    [ "$(grep -c 'did not go as planned' said)" -eq 0 ]
    rejoin summary resumed.sqlite --full > said
    [ "$(grep '^resumed with --set' said | grep -o '[a-z.]*=.*')" = limits.rejoin=9m ]
}

@test "gate --where says that it has judged only a part" {
    drill mixed study.rto=3s 'factors.fault=[stop,pause]'
    run rejoin gate mixed.sqlite
    [[ $output == *'Verdict of mixed: Failed'* ]]
    [[ $output != *filter* ]]
    rejoin gate mixed.sqlite --where fault=stop > said
    grep '^Only the trials that match this filter were judged: .*stop' said
    grep -x 'Verdict of this part of mixed: Passed.' said
    rejoin gate mixed.sqlite --where fault=stop --format json | grep '"where": ".*stop'
}

@test "an objective that no trial has measured does not pass" {
    simulate --script << END
$ cluster
$ command stop fails
$ run study.rto=30s
$ sql VACUUM INTO '$PWD/unmeasured.sqlite'
END
    run rejoin gate unmeasured.sqlite --format md
    grep 'objective met .* undecided ' <<< "$output"
    # A paused process never exits, so no time counts from there.
    drill paused study.rto=100ms factors.fault=pause schema=1
    run rejoin gate paused.sqlite --from process_gone
    [ "$status" -eq 6 ]
}
