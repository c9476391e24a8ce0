#!/usr/bin/env bats
# A rolling upgrade to the next major version, with Java 21.
load ../e2e/common.bash

@test "a rolling upgrade from Elasticsearch 8.19.0 to 9.2.0" {
    local next=${HOME_8/8.19.0/9.2.0}
    [ -e "$next/.complete" ] || skip "Elasticsearch 9.2.0 was not fetched: make dist-versions"
    plan stop 1 'probe: {write: 20ms}'
    run rejoin run plan.yml --db drill.sqlite --set factors.target=rolling --set "cluster.upgrade=$next"
    echo "$output"
    if [[ $status -eq 3 && $output == *" needs Java "* ]]; then skip "no Java for Elasticsearch 9.2.0"; fi
    [ "$status" -eq 0 ]
    nothing_is_left
    # each node had its turn, the master the last one, and came back with the new version
    [ "$(sql drill.sqlite "SELECT count(DISTINCT victim), max(iif(victim = old_master, position, 0)) FROM v_trial
        WHERE outcome = 'recovered'")" = '3|3' ]
    [ "$(sql drill.sqlite "SELECT group_concat(DISTINCT json_extract(m.value, '$.version'))
        FROM (SELECT body FROM snapshot ORDER BY snapshot_id DESC LIMIT 1), json_each(body, '$.members') m")" = 9.2.0 ]
    [ "$(sql drill.sqlite "SELECT sum(lost), sum(ok) > 100 FROM write_count")" = '0|1' ]
    run rejoin summary drill.sqlite
    echo "$output"
    [[ ${lines[0]} == "Nodes running 8.19.0 and 9.2.0 can form a cluster; "* ]]
    [[ $output == *"Impact of the restarts"* ]]
}
