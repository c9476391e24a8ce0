#!/usr/bin/env bats
# A drill that misses its RTO as the forecast has predicted records the forecast's advice, and the reports quote it.
# shellcheck disable=SC2154 # bats' run sets output
bats_require_minimum_version 1.5.0

CURE='Set transport.tcp.keep_idle to 2, transport.tcp.keep_interval to 2 and transport.tcp.keep_count to 5 in elasticsearch.yml'

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

# drill CLUSTER OPTIONS [LINE]...: a simulated drill with an RTO of 30 s and default settings, which is kept as drill.sqlite
drill() {
    rm -f drill.sqlite
    printf '$ %s\n' "cluster default_limits $1" 'answer /_cluster/settings?include {"defaults": {}}' "run study.rto=30s $2" "${@:3}" \
        "sql VACUUM INTO '$PWD/drill.sqlite'" | simulate --script
}

n_advice() { sqlite3 drill.sqlite "SELECT count(*) FROM incident WHERE kind = 'advice'"; }
summary() { rejoin summary "$@" | tr -s ' \n' ' '; }

@test "the result, the summary, the first sheet and the page quote the advice" {
    drill removal=40 'factors.fault=vanish trials=2' 'has TCP keep-alives should cut' 'says transport.tcp.keep_count: 5' \
        'says --set factors.fault=stop --set factors.target=rolling --set trials=1 --set warmup=0 --set allow=upgrade --db drill-restart.sqlite' \
        'says --db drill-tuned.sqlite'
    [ "$(n_advice)" -eq 2 ]
    [ "$(summary drill.sqlite | grep -oF "$CURE" | wc -l)" -eq 1 ]
    [[ $(summary drill.sqlite) == *'Next, apply the advised settings'* ]]
    rejoin page drill.sqlite -o page.html
    grep -F "$CURE" page.html
    rejoin workbook drill.sqlite -o book.xlsx
    python3 -c 'import openpyxl; print(*openpyxl.load_workbook("book.xlsx").worksheets[0].values)' | grep -F "$CURE"
    [ "$(rejoin summary drill.sqlite --format json | jq '.studies[0].incidents.advice')" = null ]
    rejoin archive drill.sqlite -o drill.tar.gz
    rejoin verify drill.tar.gz
}

@test "a failover that never ends gets the advice too" {
    drill removal=200 'factors.fault=partition limits.reelection=60s' 'has TCP keep-alives should cut' 'says To restart the nodes:'
    [[ $(summary drill.sqlite) == *"$CURE"*'Next, apply the advised settings'* ]]
}

@test "there is no advice if the RTO was met, or for a fault that keep-alives do not shorten" {
    drill removal=10 factors.fault=vanish 'omits keep'
    [ "$(n_advice)" -eq 0 ]
    drill removal=40 'factors.fault=[pause,disk] allow=shared_disk' 'has Failed' 'omits keep'
    [ "$(n_advice)" -eq 0 ]
}

@test "a report on other trials of the drill does not quote it" {
    drill removal=40 'factors.fault=[pause,partition]'
    [ "$(n_advice)" -eq 1 ]
    [[ $(summary drill.sqlite --where fault=partition) == *"$CURE"* ]]
    [[ $(summary drill.sqlite --where fault=pause) != *keep* ]]
}

@test "containers get no command to restart them, because that would not change their environment" {
    simulate --script << 'END'
$ cluster default_limits removal=40 driver=docker
$ answer /_cluster/settings?include {"defaults": {}}
$ run study.rto=30s factors.fault=vanish
$ says - transport.tcp.keep_idle=2
$ says To repeat the drill:
$ omits To restart the nodes:
END
}

@test "the rolling restart also works for a fault of a fixed length" {
    local restart="'factors={master_eligible: 3}' factors.fault=stop factors.target=rolling trials=1 warmup=0 allow=upgrade"
    simulate --script << END
$ cluster default_limits removal=40
$ answer /_cluster/settings?include {"defaults": {}}
$ run study.rto=30s factors.fault=partition factors.for=50s
$ says factors={master_eligible: 3}
$ cluster default_limits
$ run study.rto=30s factors.fault=partition factors.for=50s $restart
$ has all 3 trials recovered
END
}
