#!/usr/bin/env bats
# All charts and tables of a timeline count from the start of the outage.
# bats file_tags=thorough
load report_common.bash

setup() { cd "$BATS_TEST_TMPDIR" || exit 1; }

# simulated COMMAND...: records a.sqlite with these commands of the simulator, and writes its workbook
simulated() {
    printf '$ %s\n' "$@" "sql VACUUM INTO '$PWD/a.sqlite'" | simulate --script
    rejoin workbook a.sqlite -o a.xlsx
}

# begins WORD LEAST MOST: the earliest row of the sheet Timeline that has this word begins between these times
begins() {
    python -W ignore - "$@" << 'END'
import sys, openpyxl
times = []
for row in openpyxl.load_workbook("a.xlsx")["Timeline"].iter_rows(values_only=True):
    for head in {"from\u00a0[s]", "issued\u00a0[s]"} & set(row):
        column = row.index(head)
    if sys.argv[1] in row:
        times.append(row[column])
assert float(sys.argv[2]) <= min(times) <= float(sys.argv[3]), times
END
}

@test "after a slow shutdown, the command and an early alert come before the zero" {
    simulated 'cluster drain=20' \
        'after 10 stop answer /api {"data": {"alerts": [{"labels": {"alertname": "NodeDown"}, "state": "firing"}]}}' \
        'run probe.alerts.prometheus=http://monitor:9090 probe.alerts.keep_down=5s probe.alerts.wait=5s'
    begins stop -21 -19
    begins 'no master' -0.3 0.3
    begins firing -11 -9
    rejoin summary a.sqlite | tr -s ' \n' ' ' | grep -E '1[01] s before the failover ended'
    rejoin page a.sqlite -o a.html
    grep -qE 'no master, from -?0\.[0-2]' a.html
}

@test "an outage that does not end has the same zero" {
    simulated 'cluster drain=20 election=9' 'run limits.reelection=5s'
    begins 'no master' -0.3 0.3
}

@test "a watch counts from the first symptom" {
    simulated 'cluster supervised' 'after 3 watch node n1 kill' 'watch --every 100ms --for 15s'
    begins 'no master' -0.3 0.3
}

# looks MASTER: the colours in which the first timeline of a.html draws this master
looks() { sed '/<\/figure>/q' a.html | grep -oP "class=\"m \K\w+(?=\"[^>]*><title>\w+: $1,)" | sort -u | xargs; }

@test "a missed poll or a restart does not change the colour of a master" {
    simulated 'cluster until_rebuilt' 'index logs 1 n1,n2 n2,n3' "after 20 stop event 'network down' 0.5" run
    rejoin page a.sqlite -o a.html
    [ "$(looks n1)" = old ]
    rm a.sqlite a.xlsx a.html
    simulated cluster 'after 1 elected answer n3 /_cluster/state 503' 'after 1.5 elected repair' run
    rejoin page a.sqlite -o a.html
    [ "$(looks n1) $(looks n2)" = 'old new' ]
}
