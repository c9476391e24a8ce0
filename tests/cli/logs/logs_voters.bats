#!/usr/bin/env bats
# rejoin logs: there is no master while half or more of the voters are down or seek one.

load logs_common.bash

setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
}

T=2026-01-01T00
START='version[9], pid[1], build[x]'

# forms START FOUND TERM VERSION MASTER NODE...: the master and these nodes start, and apply a state that has them all
forms() {
    local node other list
    for node in "${@:5}"; do
        list=
        for other in "${@:5}"; do
            [[ $other == "$node" ]] || list+="${list:+, }$(member "$other")"
        done
        { says "$1" "$node" "$START"
          VERSION=$4 changed "$2" "$node" '' "$5" "$3" | sed "s/, term: /, added {$list}&/"; } >> "$node.log"
    done
}

stops() { # TIME NODE...
    local node
    for node in "${@:2}"; do says "$T:$1" "$node" 'stopping ...' >> "$node.log"; done
}

@test "a stop of all nodes is an outage until the next master, however far the term rises" {
    forms $T:00:00,000 $T:00:10,000 1 1 a b c
    stops 10:00,000 a b c
    forms $T:50:00,000 $T:50:20,000 9 70 b a c
    answer a.log b.log c.log
    [[ $output == *"00:10:00  2415.0 s or more  2415.0 to 2425.0 s  a     b   1 to 9  master was stopped" && $output != *"!"* ]]
    # Two of three voters are enough, and one is not.
    json b.log c.log
    [[ $output == *'"at_least_ms":2415000'* ]]
    json a.log
    [[ $output == *'"at_least_ms":0'* ]]
    # The logs begin after the cluster has formed.
    sed -i 1,2d a.log b.log c.log
    json a.log b.log c.log
    [[ $output == *'"at_least_ms":2415000'* ]]
    [[ $output == *'"from":"2026-01-01T00:10:00'* ]]
    # One clock is an hour ahead.
    sed -i 's/T00:/T01:/' c.log
    json a.log b.log c.log
    [[ $output == *'"at_least_ms":2415000'* ]]
}

@test "a cluster that was off for days had no master, unless files may be missing" {
    forms $T:00:00,000 $T:00:10,000 1 1 a b c
    stops 10:00,000 a b c
    mkdir first later
    cp ./*.log first
    (cd later && forms 2026-01-04T00:09:50,000 2026-01-04T00:10:00,000 9 70 b a c)
    for node in a b c; do cat later/$node.log >> $node.log; done
    answer a.log b.log c.log
    [[ $output == *"1 election. There was no master for 259195.0 to 259205.0 s."* && $output != *"!"* ]]
    json first later
    [[ $output == *'"at_least_ms":5000'*"so elections may be missing"* ]]
    sed -i 's/term: 9/term: 2/' later/*
    json first later
    [[ $output == *'"at_least_ms":259195000'*'"warnings":[]'* ]]
}

@test "of four master-eligible nodes, two that are down may leave a quorum" {
    forms $T:00:00,000 $T:00:10,000 1 1 a b c d
    stops 10:00,000 a b c d
    json a.log b.log
    [[ $output == *'"state":"minority"'* ]]
    answer a.log b.log c.log
    [[ $output == *"! Half or more of the voters are down or have no master, so the cluster is down."* ]]
    answer a.log b.log c.log d.log
    [[ $output == *"! No master-eligible node is left, so the cluster is down."* ]]
}

@test "one node that finds no other tells nothing about the quorum" {
    forms $T:00:00,000 $T:00:10,000 1 1 a b c
    stops 10:00,000 b
    { says $T:15:00,000 b "$START"; complains $T:15:20,000 b 1 1; } | tee pod.log >> b.log
    for file in b.log pod.log; do
        json $file
        [[ $output == *'"at_least_ms":0'*'"state":"unknown"'* ]]
    done
}

@test "in today's logs, a stopped node counts if the survivor lists its id, unless that list may be out of date" {
    { changed $T:10:00,100 a a '' 5
      for time in 10:10 11:00 11:40; do complains $T:$time,100 a | sed "s/; node term/ and [$(member b), $(member d)]&/"; done
    } > a.log
    stops 10:00,000 b d
    answer a.log b.log
    json a.log b.log
    [[ $output == *'"at_least_ms":95000'*'"state":"lost"'* ]]
    json a.log d.log
    [[ $output == *'"at_least_ms":0'* ]]
    # b has not missed a master, so one may have given the vote of a to d.
    sed -i s/:10:00/:10:30/ b.log
    json a.log b.log
    [[ $output == *'"at_least_ms":0'* ]]
}

@test "a win proves an outage only if deposed winners explain the states in between" {
    { changed $T:01:00,000 a b '' 1
      VERSION=14 won $T:30:00,000 a 4
      VERSION=14 changed $T:30:00,000 a '' a 4; } > a.log
    json a.log
    [[ $output == *'"without_master_ms":1740000'* ]]
    VERSION=11 changed $T:01:01,000 c '' b 2 > c.log
    json a.log c.log
    [[ $output == *'"elections":[]'*'"at_least_ms":0'* ]]
    sed -i 's/version: 14/version: 15/' a.log
    json a.log
    [[ $output == *'"elections":[]'*'"at_least_ms":0'* ]]
}

@test "a winner that has missed a master keeps its own outage, which does not count for the cluster" {
    { changed $T:01:00,000 a b '' 1
      VERSION=14 won $T:30:30,000 a 4
      VERSION=14 changed $T:30:30,000 a '' a 4; } > a.log
    { VERSION=11 changed $T:01:01,000 c '' b 2
      VERSION=12 changed $T:30:00,000 c b '' 2
      VERSION=14 changed $T:30:30,000 c '' a 4; } > c.log
    answer a.log c.log
    [[ $output == *"1 election. There was no master for 30.0 s."*"a itself had no master for at least 1770.0 s, at "* ]]
    json a.log c.log
    [ "$(jq -c '[.outages[] | [.node, .without_master_ms, .old_term, .cluster_wide]]' <<< "$output")" = \
        '[["a",1770000,1,false],["c",30000,2,true]]' ]
    rejoin logs --format csv a.log c.log | grep '^a,.*,1770000,'
    rejoin logs --timezone UTC a.log c.log --db past.sqlite
    [ "$(sqlite3 past.sqlite "SELECT max(hi_us) / 1000000 FROM metric")" -eq 30 ]
}

@test "no bound contradicts a simulated cluster, and outages that begin with a stop are found" {
    python3 "$BATS_TEST_DIRNAME/logs_simulated.py" 1 25
}
