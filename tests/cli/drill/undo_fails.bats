#!/usr/bin/env bats
# An undo that fails, or that does not bring the node back: run and heal repeat it, and then say what is left.
# bats file_tags=thorough
# shellcheck disable=SC2030,SC2031,SC2154 # what a test changes is its own; sim_start's and bats's
bats_require_minimum_version 1.5.0
load ../common/sim_common.bash

setup() { sim_start "$BATS_TEST_TMPDIR/sim"; }
teardown() {
    [ -z "${first_pid:-}" ] || kill "$first_pid"
    sim_end
}

n_open() { sqlite3 "$1" "SELECT count(*) FROM open_step"; }

@test "a session that cannot be healed is named, and does not keep the nodes of another down" {
    local masked="n1 (stop): start n1: sim_service: exit 1: the unit is masked: start it by hand"
    masked+="; or record that you have dealt with it: rejoin heal RECORDING --done n1"
    killed first.sqlite --set limits.rejoin=2s
    # shellcheck disable=SC2154 # sim_start's
    first=$sim first_pid=$sim_pid
    sim=$BATS_TEST_TMPDIR/second
    sim_start "$sim"
    killed second.sqlite --set study.name=second --set limits.rejoin=2s
    rejoin-report merge both.sqlite first.sqlite second.sqlite
    touch "$first/start-fails" "$sim/start-fails"
    run rejoin-collector heal both.sqlite --quiet
    echo "$output"
    [ "$status" -eq 5 ]
    [ "$output" = "rejoin-collector: error: session 1: node $masked; session 2: node $masked" ]
    rm "$sim/start-fails"
    run --separate-stderr rejoin-collector heal both.sqlite --quiet
    # shellcheck disable=SC2154 # bats's
    echo "$output" "$stderr"
    [ "$status" -eq 5 ]
    all_up
    [ "$output" = "session 2: node n1: stop undone" ]
    [ "$stderr" = "rejoin-collector: error: session 1: node $masked" ]
    [ "$(n_open both.sqlite)" = 1 ]
    # the second one is over and done with
    [ "$(sqlite3 both.sqlite "SELECT ended_by IS NULL FROM session ORDER BY session_id" | paste -sd ' ')" = '1 0' ]
}

@test "heal repeats a start that fails, also without the password" {
    touch "$sim/need-auth"
    SIM_PASSWORD=fig-4711 killed d.sqlite --set 'cluster.auth={user: drill, password_env: SIM_PASSWORD}'
    touch "$sim/start-fails"
    rejoin heal d.sqlite 2> said 3>&- &
    local healer=$!
    wait_for grep -q 'the unit is masked; trying again for up to 1m' said
    rm "$sim/start-fails"
    wait "$healer" || true
    all_up
    SIM_PASSWORD=fig-4711 rejoin heal d.sqlite
    [ "$(n_open d.sqlite)" = 0 ]
}

@test "a node that has formed a cluster of its own is not back, and its study cannot be archived" {
    sim_end
    sim_start "$BATS_TEST_TMPDIR/four" "$BATS_TEST_DIRNAME/../../cases/zones/four-eligible.json"
    killed d.sqlite --set limits.rejoin=3s
    run rejoin archive d.sqlite -o d.tar.gz
    [ "$status" -eq 3 ]
    [[ $output == *"was interrupted and has no seal yet"* ]]

    # n1 has a master, and reaches these nodes.
    reaches() { echo '{"n1/_cluster/health": {"number_of_nodes": 1}, "n1/_nodes/stats/jvm": {"nodes": {'"$1"'}}}' > "$sim/responses"; }
    reaches '"a": {"name": "n1"}, "b": {"name": "n2"}'
    run rejoin heal d.sqlite
    echo "$output"
    [ "$status" -eq 5 ]
    [[ $output == *"does not reach n3, n4"* ]]
    reaches '"a": {"name": "n1", "jvm": {"uptime_in_millis": 0}}, "b": {"name": "n2"}, "c": {"name": "n3"}'
    rejoin heal d.sqlite
}

@test "a node that crashes while it boots is started again, and no further node is stopped" {
    # The first start only makes status say yes once.
    local start="if mkdir once; then touch booting; else touch $sim/up-{node}; fi"
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --set trials=2 --set "cluster.command.start=[sh, -c, '$start']" \
        --set "cluster.command.status=[sh, -c, 'rm booting || cat $sim/pid-{node}']"
    echo "$output"
    [ "$status" -eq 1 ]
    [[ $output == *"n1 exited again after it was started"* ]]
    all_up
    [ "$(n_open d.sqlite)" = 0 ]
    [ "$(sqlite3 d.sqlite "SELECT outcome, censored FROM trial JOIN metric USING (trial_id) WHERE metric = 'rejoin'")" = 'no_rejoin|1' ]
}

@test "no rejoin is waited for if the start has never worked" {
    touch "$sim/start-fails"
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --progress json --set limits.rejoin=1s --set limits.gate=10s
    echo "$output"
    [ "$status" -eq 5 ]
    [[ $output == *'"phase":"settle"'* && $output != *'"phase":"rejoin"'* ]]
}

# short_cut MEND: the options of a drill in which a follower is cut off, and the cluster does not notice
short_cut() {
    touch "$sim/unnoticed"
    cut=(--set 'factors={fault: partition, target: non_master, for: 200ms}' --set trials=2
        --set "cluster.command.cut=[touch, '$sim/cut-{node}']" --set "cluster.command.mend=[sh, -c, '$1']")
}
n_cut() { find "$sim" -name 'cut-*' | wc -l; }

@test "a mend that does nothing is noticed before the cluster notices the cut" {
    short_cut 'test ! -e mends || rm -f sim/cut-{node}'
    run -5 rejoin run "$sim/plan.yml" --yes --db d.sqlite "${cut[@]}" --set limits.rejoin=3s --set limits.gate=3s
    [[ $output == *"no new cluster state reached n"?" within limits.rejoin"* ]]
    [ "$(n_cut)" = 1 ]
    [ "$(sqlite3 d.sqlite "SELECT outcome, censored FROM trial JOIN metric USING (trial_id) WHERE metric = 'rejoin'")" = 'no_rejoin|1' ]
    run -5 rejoin heal d.sqlite
    [[ $output == *"a change of the cluster state does not reach every node: by hand, remove what cuts it off"* ]]
    touch mends
    rejoin heal d.sqlite
    [ "$(n_cut)" = 0 ]
    rejoin verify d.sqlite
}

@test "a mend that works passes, although the cluster has never missed the node" {
    short_cut 'rm -f sim/cut-{node}'
    rejoin run "$sim/plan.yml" --yes --db d.sqlite "${cut[@]}"
    [ "$(sqlite3 d.sqlite "SELECT count(*) FROM metric WHERE metric = 'rejoin' AND censored <> 1")" = 2 ]
}

@test "heal does not trust a mend while the node reaches nobody on the other side" {
    run ! rejoin run "$sim/plan.yml" --yes --db d.sqlite --set factors.fault=partition --set limits.rejoin=3s \
        --set "cluster.command.cut=[sh, -c, 'kill -KILL \$PPID']" --set "cluster.command.mend=[sh, -c, ':']"
    echo '{"n1/_nodes/stats/jvm": {"nodes": {"a": {"name": "n1"}}}}' > "$sim/responses"
    run -5 rejoin heal d.sqlite
    rm "$sim/responses"
    rejoin heal d.sqlite
}

@test "the log of a node that stays away is shown line by line, and the reason has its newest error" {
    for i in 1 2 3 4 5; do
        echo "[$(date -u +%FT%T,000)][WARN ][o.e.d.c.s.Settings] [n1] warning $i: $(printf 'it is deprecated, %.0s' {1..12})"
    done > node.log
    echo "[$(date -u +%FT%T,000)][ERROR][o.e.b.Elasticsearch] [n1] the synonyms are gone" >> node.log
    echo "[$(date -u +%FT%T,000)][INFO ][o.e.n.Node] [n1] closed" >> node.log
    run rejoin run "$sim/plan.yml" --yes --db d.sqlite --set limits.rejoin=1s --set limits.gate=1s \
        --set 'cluster.command.start=["true", "{node}"]' --set "cluster.command.logs=[sh, -c, 'cat $PWD/node.log', '{node}']"
    echo "$output"
    [ "$(grep -c '^  \[.*\[n1\] ' <<< "$output")" -eq 7 ]
    [[ $(sqlite3 d.sqlite 'SELECT reason FROM trial') == *"last log lines of n1: ["*"the synonyms are gone"* ]]
    [ "$(sqlite3 d.sqlite "SELECT instr(reason, char(10)) FROM trial")" -eq 0 ]
}
