#!/usr/bin/env bats
# One short rebuild on each version that is supported. tests/e2e/rebuild.bats has the long ones.
# shellcheck disable=SC2034,SC2154 # common.bash sets work, and reads HOME_8
load ../e2e/common.bash

# rebuild PRODUCT VERSION
rebuild() {
    HOME_8=$(realpath "$BATS_TEST_DIRNAME/../..")/build/dist/$1-$2
    [ -e "$HOME_8/.complete" ] || skip "$1 $2 could not be fetched"
    plan stop 1 'probe: {write: 500ms, search: 500ms}' "hooks: {before_trial: 'cd $PWD && sh -e before-trial'," \
        "  after_trial: 'cd $PWD && cat rejoin-*/*/n*/logs/*_deprecation.json > deprecated'}"
    cat > before-trial << END
index=http://127.0.0.1:\$(grep -rhs --include='*.yml' '^http.port: ' rejoin-*/*/n1 | cut -d ' ' -f 2)/logs
curl -fsS -X PUT "\$index?wait_for_active_shards=all" -H 'Content-Type: application/json' -d '{
    "mappings": {"enabled": false},
    "settings": {"number_of_shards": 3, "unassigned.node_left.delayed_timeout": "3s", "store.stats_refresh_interval": 0}}'
python3 "$E2E/fill_index.py" "\$index" 3
END
    run rejoin run plan.yml --db drill.sqlite --set factors.target=data --set factors.until=rebuilt
    echo "$output"
    if [[ $status -eq 3 && $output == *" needs Java "* ]]; then skip "no Java for $2"; fi
    [ "$status" -eq 0 ]
    nothing_is_left

    sql drill.sqlite 'SELECT * FROM rebuild'
    [ "$(sql drill.sqlite 'SELECT outcome, lost_writes FROM v_trial')" = 'recovered|0' ]
    [ "$(sql drill.sqlite 'SELECT receivers, delay_us, had_write_copy FROM rebuild')" = '2|3000000|1' ]
    [ "$(sql drill.sqlite 'SELECT held_bytes > 5e5 AND least_us > delay_us AND fullest_used_bytes > 0 FROM rebuild')" = 1 ]
    [ "$(sql drill.sqlite "SELECT hi_us > 3e6 FROM metric WHERE metric = 'rebuild' AND origin = 'fault_issued'")" = 1 ]
    # No request is one that the servers advise against.
    run grep -vE 'no-jdk|do not bundle a JDK' deprecated
    echo "$output"
    [ "$status" -eq 1 ]
}

@test "Elasticsearch 7.17.28" { rebuild elasticsearch 7.17.28; }

@test "Elasticsearch 8.19.0" { rebuild elasticsearch 8.19.0; }

@test "Elasticsearch 9.2.0" { rebuild elasticsearch 9.2.0; }

@test "OpenSearch 2.19.1" { rebuild opensearch 2.19.1; }

@test "OpenSearch 3.3.0" { rebuild opensearch 3.3.0; }
