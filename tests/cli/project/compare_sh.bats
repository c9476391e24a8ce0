#!/usr/bin/env bats
# data/examples/compare.sh, on a simulated cluster.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

ROOT=$BATS_TEST_DIRNAME/../../..

# plan FILTER: writes drill.yml, changed by a jq filter. By default, every failover misses its RTO.
plan() {
    jq '.schema = 4 | .study.rto = "1ms" | .pause.hold = "0s" | .cluster.command.stop = ["sh", "stop.sh", "{node}"] | '"$1" \
        "$sim/plan.yml" > drill.yml
}

setup() {
    sim_start "$BATS_TEST_TMPDIR/sim"
    # The cluster has no master until rejoin has polled it many times, so even a busy machine sees the outage.
    cat > stop.sh << 'END'
touch sim/masterless
rm "sim/up-$1"
while [ -e "sim/pid-$1" ]; do sleep 0.02; done
for _ in $(seq 15); do
    touch sim/tell
    while [ -e sim/tell ]; do sleep 0.02; done
done
rm sim/masterless
END
    cp "$ROOT/data/examples/compare.sh" .
    # shellcheck disable=SC2016 # apply.sh expands it
    echo 'echo "$1" >> applied' > apply.sh
    plan .
}

teardown() { sim_end; }

# verdicts RECORDING...: the name and verdict of each drill, without duplicates
verdicts() {
    local db
    for db; do rejoin summary "$db" --format json; done | jq -r '.studies[] | "\(.name) \(.verdict)"' | sort -u
}

@test "it goes on after a missed RTO, stops after a failed cluster, and reports on all attempts" {
    run -2 bash compare.sh --metric not_gren old new
    [ "${#lines[@]}" -eq 1 ]
    [ ! -e applied ]

    run -0 bash compare.sh --yes --metric rejoin --rounds 2 old new
    [[ $output == *$'Result of the study:\n\nMedian rejoin'* ]]
    [ "$(tail -n 1 applied)" = old ]
    [ "$(head -n 4 applied | xargs -n 2 | grep -cxE 'old new|new old')" -eq 2 ]
    [ "$(verdicts study-*/*.sqlite | xargs)" = 'new objective_missed old objective_missed' ]
    python3 -m zipfile -t study-*/comparison.xlsx
    all_up

    # The election times out, but the cluster is healthy afterwards, so only the verdict can stop the script.
    sed -i '3,$d' stop.sh
    # shellcheck disable=SC2016 # the plan's shell expands it
    plan '.limits.reelection = "1s" | .poll.timeout = "5s" |
        .cluster.command.start = ["sh", "-c", "rm -f sim/masterless; touch sim/up-$0", "{node}"]'
    rm applied
    run -1 bash compare.sh --yes old new
    [[ $(xargs < applied) =~ ^(new\ )?old$ ]]
    bash -c "${lines[-1]##*run: }"
    unzip -p comparison.xlsx xl/sharedStrings.xml | grep 'did not recover'
}

# Makes the last variant come first, so that the baseline is not applied by chance.
reverse_order() {
    mkdir bin
    printf '%s\n' '#!/bin/sh' 'shift 2; printf "%s\n" "$@" | tac' > bin/shuf
    chmod +x bin/shuf
    PATH=$PWD/bin:$PATH
}

@test "it asks once, and changes nothing without consent" {
    run -2 bash compare.sh old new < /dev/null
    [[ $output == *'add --yes' ]]
    run -4 script -qec 'bash compare.sh old new' /dev/null <<< n
    [ ! -e applied ]
    run -0 script -qec 'bash compare.sh --rounds 1 old new' /dev/null <<< y
    [ "$(grep -c 'Continue?' <<< "$output")" -eq 1 ]
    [ "$(tail -n 1 applied)" = old ]
}

@test "it applies the baseline after a refused drill, a failed apply.sh or a signal, and says if it cannot" {
    reverse_order
    plan '.hooks.before_trial = "false"'
    run -1 bash compare.sh --yes old new
    [ "$(xargs < applied)" = 'new old' ]

    # shellcheck disable=SC2016 # apply.sh expands it
    for ending in '1 [ "$1" = old ]' '130 [ "$1" = old ] || kill $PPID' '5 false'; do
        rm -r applied study-*
        sed -i 2d apply.sh
        echo "${ending#* }" >> apply.sh
        run "-${ending%% *}" bash compare.sh --yes old new
        [ "$(xargs < applied)" = 'new old' ]
    done
    [[ $output == *'the baseline could not be applied; fix the cause, and run: bash apply.sh old'* ]]
}

@test "it changes nothing after a drill that has left a node down or its lock, and prints the commands" {
    reverse_order
    # shellcheck disable=SC2016 # the hook expands it
    for filter in '.cluster.command.start = ["sh", "-c", "test -e repaired && touch sim/up-$0", "{node}"]' \
        '.hooks.after_trial = "kill -KILL $(cat pid)"'; do
        rm -rf applied repaired study-*
        plan "$filter"
        # shellcheck disable=SC2016 # the wrapper expands them
        printf '%s\n' '#!/bin/sh' 'echo $$ > pid' "exec $BIN/rejoin"' "$@"' > bin/rejoin
        chmod +x bin/rejoin
        run -5 bash compare.sh --yes old new
        [ "$(xargs < applied)" = new ]
        touch repaired
        bash -ec "$(grep -E '^  (rejoin heal study-|bash apply)' <<< "$output")"
        [ "$(xargs < applied)" = 'new old' ]
        all_up
        rejoin check drill.yml --connect
    done
}
