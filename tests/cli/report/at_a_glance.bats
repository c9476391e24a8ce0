#!/usr/bin/env bats
# Reports on published recordings are short, and leave out no warning and no cause.
# shellcheck disable=SC2154 # run sets status and output
bats_require_minimum_version 1.5.0

setup() { cd "$BATS_TEST_TMPDIR" || return 1; }

# unpack STUDY NAME: writes NAME.sqlite
unpack() { xz -dc "$BATS_TEST_DIRNAME/../../../data/studies/$1/recordings/$2.sqlite.xz" > "$2.sqlite"; }

# cells FILE SHEET: the texts and numbers of a sheet, a row on each line. Without SHEET, the names of the sheets.
cells() {
    python -W ignore - "$@" << 'END'
import sys, openpyxl
book = openpyxl.load_workbook(sys.argv[1], data_only=True)
for row in book[sys.argv[2]].values if sys.argv[2:] else [book.sheetnames]:
    print(*(cell for cell in row if cell is not None), sep="|")
END
}

@test "compare needs 24 lines for three sizes, and its table 80 columns" {
    unpack three-four-five resized
    rejoin compare resized.sqlite | tee text
    [ "$(wc -l < text)" -le 24 ]
    [ "$(sed -n '/^set-up/,/^$/p' text | wc -L)" -le 80 ]
    grep -E '^  5 +1\.21 +\+0\.23  23% longer ' text
    rejoin compare resized.sqlite --format json | grep -F 'Failover, 5 against 3 master-eligible nodes: 23% longer; difference +0.23 s;'
}

@test "advice on more trials counts trials, and is about a new study" {
    unpack three-four-five resized
    needs=$(rejoin compare resized.sqlite --metric failover --where size=4,5 --format json | jq '.comparisons[0].pairs[0].needs')
    [ "$needs" -eq 48 ]
    rejoin compare resized.sqlite --where size=4,5 | grep -F "a new study would need about $needs trials per set-up"
}

@test "two other set-ups get a row if only they differ" {
    python "$BATS_TEST_DIRNAME/../common/make-drill.py" d.sqlite --sizes 3,4,5 --trials 24
    sqlite3 d.sqlite "UPDATE metric SET lo_us = x, hi_us = x FROM (
        SELECT trial_id AS id, CASE master_eligible WHEN 3 THEN 1000000 + iif(block % 2, 600000, -600000)
            WHEN 4 THEN 900000 ELSE 1100000 END + trial_id AS x FROM v_trial) WHERE trial_id = id AND metric = 'reelection'"
    rejoin compare d.sqlite --metric reelection | tee text
    [ "$(grep -c 'not significant  ' text)" -eq 2 ]
    grep -E '^  5 against 4 .* 22% longer ' text
}

@test "gate has a line for each requirement and set-up, which wraps only on a terminal" {
    unpack keep-alives keep-alives
    run -1 rejoin gate keep-alives.sqlite
    [ "${#lines[@]}" -eq 3 ]
    [[ ${lines[0]} == 'fail  RTO 30 s  default      missed in 6 of 6 trials;'* && ${lines[1]} == 'pass  RTO 30 s  keep-alives  met in'* ]]
    run -1 rejoin gate keep-alives.sqlite --require 'failover.p95<5s'
    [ "${#lines[@]}" -eq 5 ]
    [ "$(wc -L <<< "$output")" -gt 80 ]
    for columns in 60 80; do
        script -qc "stty cols $columns; rejoin gate keep-alives.sqlite --require 'failover.p95<5s'" /dev/null < /dev/null |
            tr -d '\r' | tee narrow
        [ "$(wc -L < narrow)" -le "$columns" ]
        [ "$(xargs -0 < narrow | tr -s ' \n' ' ')" = "$(tr -s ' \n' ' ' <<< "$output")" ]
    done
}

@test "a summary has every warning" {
    unpack failures keep-2-2-5-short
    rejoin summary keep-2-2-5-short.sqlite | tee text
    [ "$(grep -c '^  !' text)" -eq "$(rejoin summary keep-2-2-5-short.sqlite --format json | grep -c '"caution"')" ]
    [ "$(grep -c '^  !' text)" -gt 5 ]
}

@test "a failed drill's table says so, and its first sheet gives the cause" {
    unpack failures disk-elasticsearch-8
    rejoin summary disk-elasticsearch-8.sqlite | grep -E ' trials +failed '
    rejoin workbook disk-elasticsearch-8.sqlite -o d.xlsx
    cells d.xlsx Summary | grep 'Trial 1 is the worst failed trial (.*disk'
}

@test "the slowest failover names its trial, and a question is no objective" {
    unpack three-four-five resized
    rejoin summary resized.sqlite --full | tee text
    slowest=$(sqlite3 resized.sqlite "SELECT trial_id FROM v_metric WHERE metric = 'usable' AND NOT warmup ORDER BY value_s DESC LIMIT 1")
    grep "Slowest of 72 failovers: .*, in trial $slowest\.$" text
    grep '^question  *Do more' text
}

@test "the recovery of a node that did not boot includes its rejoin" {
    unpack failures keep-2-2-5-hang
    rejoin workbook keep-2-2-5-hang.sqlite -o d.xlsx
    cells d.xlsx Breakdown | grep -E '\|3\.[0-9]+\|0\.[0-9]+$'
}

@test "unrelated drills have no history, and list tells a rebuild from a failover" {
    for name in manual rebuild rates; do xz -dc "$BATS_TEST_DIRNAME/../../cases/recorded/$name.sqlite.xz" > "$name.sqlite"; done
    unpack failures disk-elasticsearch-8
    rejoin workbook manual.sqlite rebuild.sqlite disk-elasticsearch-8.sqlite -o d.xlsx
    [[ $(cells d.xlsx) != *@(Over time|Differences)* ]]
    rejoin list manual.sqlite rebuild.sqlite | grep ' rebuilt  *rebuild.sqlite'
    rejoin list manual.sqlite rebuild.sqlite --format csv | grep ',recovered,rebuild.sqlite'
}

@test "a page marks the drill whose seal is broken, and each trial's variant" {
    for n in 1 2 3; do unpack copying "100mb-round$n"; done
    sqlite3 100mb-round1.sqlite "UPDATE metric SET lo_us = lo_us / 2 WHERE metric = 'usable'"
    rejoin page 100mb-round?.sqlite -q -o page.html
    [ "$(sed -n '/id="drill-1"/,/id="method"/p' page.html | grep -oE 'id="drill-[0-9]"|does not (hold|match)' | xargs -d '\n')" = \
        'id="drill-1" does not match id="drill-2" id="drill-3"' ]

    unpack keep-alives keep-alives
    rejoin page keep-alives.sqlite -q -o page.html
    [ "$(grep -c '^<tr.*<td>default</td>.*missed the RTO' page.html)" -eq 6 ]
    [ "$(grep -c '^<tr.*missed the RTO' page.html)" -eq 6 ]
}

@test "a page shows that a drill without a trial is not finished, and advises only heal while a node is down" {
    simulate --script << END
$ cluster
$ after 1 stop event signal
$ run trials=2
$ sql VACUUM INTO '$PWD/first.sqlite'
$ cluster
$ command start fails
$ run trials=2
$ sql VACUUM INTO '$PWD/left.sqlite'
END
    rejoin page first.sqlite -q -o page.html
    grep '<span class="state[^>]*>Not finished' page.html
    rejoin page left.sqlite -q -o page.html
    grep '<p class="cause">.*the start command for n1 failed' page.html
    [ "$(sed '/<\/header>/q' page.html | grep -ciE 'resume|new drill')" -eq 0 ]
}
