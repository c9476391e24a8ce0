#!/usr/bin/env bats
# Runs data/examples/compare.sh, and the commands that docs/tune.md prints for it, on a simulated cluster.
# bats file_tags=thorough
# shellcheck disable=SC2154 # sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

ROOT=$BATS_TEST_DIRNAME/../../..

printed_apply_script() { sed -n "/^# apply.sh RATE/,/^\`\`\`/p" "$ROOT/docs/tune.md" | sed '$d'; }

# texts_of WORKBOOK
texts_of() { unzip -p "$1" xl/sharedStrings.xml | sed 's/<[^>]*>/\n/g'; }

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

# stopped_after N VERDICT: apply.sh ran N times, and the only result is one recording with this verdict
stopped_after() {
    local recordings=(study-*/*.sqlite)
    [ "$(wc -l < applied)" -eq "$1" ]
    [ "${#recordings[@]}" -eq 1 ]
    [ "$(verdicts "${recordings[0]}")" = "$(head -n 1 applied) $2" ]
    [ -z "$(find . -name '*.xlsx')" ]
}

@test "six rounds and a workbook, although one variant misses its RTO" {
    printed_apply_script | sed "s|localhost:9200|$(jq -r '.cluster.sizes[].hosts[0]' drill.yml)|" >> apply.sh
    # Each variant has its own RTO, so that the verdicts do not depend on the machine's load.
    cp drill.yml 40mb.yml
    plan '.study.rto = "1m"'
    cp drill.yml 200mb.yml
    cp stop.sh 40mb.sh
    cat >> apply.sh << 'END'
cp "$1.yml" drill.yml
if [[ $1 == 40mb ]]; then cp 40mb.sh stop.sh; else echo 'rm "sim/up-$1"' > stop.sh; fi
END
    bash compare.sh 40mb 200mb
    [ "$(wc -l < applied)" -eq 12 ]
    [ "$(xargs -n 2 < applied | grep -cxE '40mb 200mb|200mb 40mb')" -eq 6 ]
    [ "$(verdicts study-*/40mb-round{1..6}.sqlite)" = "40mb objective_missed" ]
    [ "$(verdicts study-*/200mb-round{1..6}.sqlite)" = "200mb passed" ]
    python3 -m zipfile -t study-*/comparison.xlsx
    rejoin summary study-*/{40mb,200mb}-*.sqlite --format json | jq -e '.answer.set_ups |
        map(.verdict) == ["objective_missed", "passed"] and (.[1].differences.usable | .n == 6 and .verdict != "too_few")'
    all_up
}

@test "it ends with the study's answer, about the time that --metric chooses" {
    plan '.study.rto = "1m"'
    bash compare.sh --metric rejoin --rounds=1 old new > said 2>&1
    run sed '1,/^Result of the study/d' said
    echo "$output"
    [[ ${lines[0]} == 'Median rejoin'* ]]
    [[ $output == *$'\nold  '*$'\nnew  '*'To rule out chance'* ]]
    [[ ${lines[-1]} == *study-*/comparison.xlsx* ]]
    [ "${#lines[@]}" -le 15 ]
    [ "$(wc -l < applied)" -eq 2 ]
    texts_of study-*/comparison.xlsx | grep '^Median rejoin'
}

@test "a mistake in the arguments is refused in one line, before anything is applied" {
    local arguments
    for arguments in '' '--metric not_gren a b' 'a b --metric' '--rounds 0 a b' '--round 2 a b' 'a a' 'a b/c' 'a "b c"'; do
        run -2 bash -c "bash compare.sh $arguments"
        [ "${#lines[@]}" -eq 1 ]
    done
    rm apply.sh
    run -2 bash compare.sh a b
    [ ! -e applied ]
    [ -z "$(find . -name 'study-*')" ]
}

@test "it stops after a failed cluster, which has the exit code of a missed RTO, and the study can go on" {
    # The election times out, but the cluster is healthy afterwards, so only the verdict can stop the script.
    sed -i '3,$d' stop.sh
    plan '.limits.reelection = "1s" | .poll.timeout = "5s" |
        .cluster.command.start = ["sh", "-c", "rm -f sim/masterless; touch sim/up-n1"]'
    run -1 bash compare.sh old new
    [[ $output == *"compare.sh: stopped after a failure"* ]]
    stopped_after 1 cluster_failed
    bash -c "${lines[-1]##*run: }"
    texts_of comparison.xlsx | grep 'did not recover'

    # shellcheck disable=SC2016 # stop.sh expands it
    echo 'rm "sim/up-$1"' > stop.sh
    plan '.study.rto = "1m"'
    run -0 bash compare.sh --rounds 1 old new
    [[ ${lines[-1]} == *'all attempts'*'study-*/old-round*.sqlite study-*/new-round*.sqlite'* ]]
    bash -c "$(grep '^rejoin workbook study-' "$ROOT/docs/tune.md")"
    texts_of comparison.xlsx > texts
    grep 'did not recover' texts
    grep '3 drills' texts
}

@test "it continues after a missed RTO with an old schema and a warm-up, and stops when apply.sh fails" {
    plan '.schema = 3 | .warmup = 1'
    echo 'mkdir only-once || exit 7' >> apply.sh
    run -7 bash compare.sh old new
    stopped_after 2 objective_missed
}

@test "it stops after a drill that missed its RTO and did not finish" {
    plan '.trials = 2 | .hooks.before_trial = "mkdir only-once"'
    run ! bash compare.sh old new
    stopped_after 1 objective_missed
}

@test "it stops after a drill that missed its RTO and a requirement" {
    plan '.study.require = ["n>=2"]'
    run -1 bash compare.sh old new
    stopped_after 1 objective_missed
}

@test "it stops after ^C, and the node is back by then" {
    local pid code=0
    touch "$sim/start-waits"
    # Job control gives the script its own process group, and keeps it from ignoring SIGINT.
    set -m
    bash compare.sh old new 3>&- &
    pid=$!
    set +m
    wait_for start_waits
    kill -INT -- "-$pid"
    rm "$sim/start-waits"
    wait "$pid" || code=$?
    [ "$code" -eq 130 ]
    [ "$(wc -l < applied)" -eq 1 ]
    all_up
}

@test "it does not reuse the directory of an earlier attempt" {
    mkdir bin study-now
    printf '#!/bin/sh\necho now\n' > bin/date
    chmod +x bin/date
    PATH=$PWD/bin:$PATH run -1 bash compare.sh old new
    [ ! -e applied ]
}

@test "it applies nothing to an unhealthy cluster" {
    echo red > "$sim/health"
    run -3 bash compare.sh old new
    [ ! -e applied ]
}

# bats test_tags=slow
@test "the runbook of docs/drill.md is compared with a plain restart" {
    local page=$ROOT/docs/drill.md
    plan '.study.rto = "1m"'
    cp drill.yml plain.yml
    # shellcheck disable=SC2016 # the hooks expand it
    jq '.hooks = {before_stop: "echo $REJOIN_STUDY >> before", after_rejoin: "echo $REJOIN_STUDY >> after"}' drill.yml > runbook.yml
    grep -B 1 '^bash compare.sh plain' "$page" > commands.sh
    bash -e commands.sh
    [ "$(uniq -c before | xargs)" = '6 runbook' ]
    cmp before after
    [ "$(verdicts study-*/*.sqlite | xargs)" = 'plain passed runbook passed' ]
    [ -s "$(echo study-*/comparison.xlsx)" ]
    rejoin summary study-*/*.sqlite | tee summary
    grep -E '^plain +6 ' summary
    grep -E '^runbook +6 ' summary
}
