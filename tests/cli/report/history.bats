#!/usr/bin/env bats
# Many drills: list, --since and --until, and what changed over time.
# bats file_tags=thorough
# shellcheck disable=SC2154 # report_common.bash
bats_require_minimum_version 1.5.0
load report_common.bash

setup() { tmp=$BATS_TEST_TMPDIR; }

# year [N]: five drills of one plan, or N, a day apart
year() {
    drill year.sqlite --sizes 3 --trials 8 --warmup 0 --studies "${1:-5}"
    sqlite3 "$BATS_FILE_TMPDIR/year.sqlite" "UPDATE study SET name = 'year';
        UPDATE session SET start_utc_us = start_utc_us + (study_id - 1) * 86400000000"
    python3 "$BATS_TEST_DIRNAME/../../seal/reseal.py" "$BATS_FILE_TMPDIR/year.sqlite"
}

@test "list has a line for each drill, of several files, and names a file that is none" {
    year
    drill other.sqlite --sizes 3 --trials 2 --state killed --seed 9
    cd "$BATS_FILE_TMPDIR"
    run rejoin list year.sqlite other.sqlite nothing.sqlite
    echo "$output"
    [ "$status" -eq 3 ]
    [ "$(grep -c '^2026-01-0' <<< "$output")" -eq 6 ]
    [[ $output == *"nothing.sqlite: no such file"* && $(catalog <<< "$output") == *"{left_stopped}"*other.sqlite* ]]
    rejoin list year.sqlite --since 2026-01-03 --until 2026-01-05 > some
    [ "$(grep -c '^2026-01-0[34]' some)" -eq 2 ]
    [ "$(wc -l < some)" -eq 3 ]
    [ "$(rejoin list year.sqlite --trials --format csv | wc -l)" -eq 41 ]
}

@test "list --clusters: the one that was not drilled for longest comes first" {
    year
    drill other.sqlite --sizes 3 --trials 2 --state killed --seed 9
    cd "$BATS_FILE_TMPDIR"
    run rejoin list year.sqlite other.sqlite --clusters
    echo "$output"
    [ "$status" -eq 0 ]
    [[ $(catalog <<< "${lines[1]}") == "three-four-five "*2026-01-01*" 1 "*"n1 {left_stopped}"*" Failed (node left down)" ]]
    [[ ${lines[2]} == "year "*2026-01-05*" 5 "*" 40 "* ]]
    rejoin page year.sqlite other.sqlite --by cluster
    grep -F '<h1>1 of 2 clusters needs attention: the last drill failed on &quot;three-four-five&quot;</h1>' clusters.html
    grep -F 'named after its last drill' clusters.html
    catalog < clusters.html | grep -F 'n1 {left_stopped}'
    rejoin summary year.sqlite --by cluster > "$tmp/out"
    sed -n 2p "$tmp/out" | grep -E '^year +2026-01-05 +5 +40 '
    run rejoin list year.sqlite --clusters --trials
    [ "$status" -eq 2 ]
}

@test "list --clusters: a cluster is known by its uuid, whatever its drills are called" {
    for n in 1 2 3; do
        drill "uuid$n.sqlite" --sizes 3 --trials 2 --warmup 0 --seed "$n"
        sqlite3 "$BATS_FILE_TMPDIR/uuid$n.sqlite" "UPDATE cluster SET driver = 'docker', uuid = 'abcdefg$((n % 2))'"
    done
    cd "$BATS_FILE_TMPDIR"
    sqlite3 uuid3.sqlite "UPDATE study SET name = 'renamed', created_utc_us = created_utc_us + 86400000000"
    rejoin list uuid?.sqlite --clusters > "$tmp/out"
    cat "$tmp/out"
    [ "$(wc -l < "$tmp/out")" -eq 3 ]
    grep -E '^three-four-five +2026-01-01 +1 +2 ' "$tmp/out"
    grep -E '^renamed +2026-01-02 +2 +4 ' "$tmp/out"
    rejoin list uuid[12].sqlite --clusters | grep -E '^three-four-five \(abcdefg1\) '
}

@test "of copies of a study, the one that has most counts, whatever the order of the files" {
    drill first.sqlite --sizes 3 --trials 2 --warmup 0
    cd "$BATS_FILE_TMPDIR"
    cp first.sqlite second.sqlite
    rejoin sign second.sqlite --name B --decision rejected
    for order in "first.sqlite second.sqlite" "second.sqlite first.sqlite"; do
        # shellcheck disable=SC2086
        rejoin list $order > "$tmp/out" 2> "$tmp/said"
        [ "$(catalog < "$tmp/out" | grep -c 'B {rejected} .* second.sqlite  *Rejected$')" -eq 1 ]
        [ "$(wc -l < "$tmp/out")" -eq 2 ]
        grep -E "^drill '.*' is taken from second.sqlite, which has more sign-offs than first.sqlite$" "$tmp/said"
        # shellcheck disable=SC2086
        rejoin page $order -o clusters.html
        catalog < clusters.html | grep -F 'B {rejected} '
    done
    # the same file twice, or equal copies: once, and nothing to say
    cp first.sqlite third.sqlite
    rejoin list first.sqlite first.sqlite third.sqlite > "$tmp/out" 2> "$tmp/said"
    [ "$(wc -l < "$tmp/out")" -eq 2 ]
    [ ! -s "$tmp/said" ]
}

@test "copies that were signed separately are refused, because either may have a rejection" {
    drill accepted.sqlite --sizes 3 --trials 2 --warmup 0
    drill unsigned.sqlite --sizes 3 --trials 2 --warmup 0 --seed 9
    cd "$BATS_FILE_TMPDIR"
    cp accepted.sqlite rejected.sqlite
    rejoin sign rejected.sqlite --name B --decision rejected
    # first as many sign-offs as the rejected copy, then more
    for name in A C; do
        rejoin sign accepted.sqlite --name "$name" --decision accepted
        run -3 rejoin list accepted.sqlite rejected.sqlite unsigned.sqlite
        [[ $output == *'was signed separately in accepted.sqlite and in rejected.sqlite'* ]]
        [[ $output == *' unsigned.sqlite '* && $output != *"$name (accepted)"* ]]
        run -3 rejoin list rejected.sqlite accepted.sqlite --clusters
        run -3 rejoin page accepted.sqlite rejected.sqlite -o signed.html
        [ ! -e signed.html ]
    done
}

@test "a drill that is still running needs no heal, whatever the order of the files" {
    drill ended.sqlite --sizes 3 --trials 2
    drill running.sqlite --sizes 3 --trials 2 --state killed --seed 9
    cd "$BATS_FILE_TMPDIR"
    rejoin summary running.sqlite ended.sqlite > "$tmp/killed"
    grep -F 'rejoin heal' "$tmp/killed"
    # A collector holds this lock while it records.
    flock running.sqlite rejoin summary running.sqlite ended.sqlite > "$tmp/first"
    flock running.sqlite rejoin summary ended.sqlite running.sqlite > "$tmp/last"
    for order in first last; do
        tr -s ' \n' '  ' < "$tmp/$order" | grep -F 'the drill is still running'
        run -1 grep -F 'rejoin heal' "$tmp/$order"
    done
}

@test "list leaves out the time of a trial that measured nothing, as every report does" {
    drill part.sqlite --sizes 3 --trials 2 --warmup 0
    cd "$BATS_FILE_TMPDIR"
    sqlite3 part.sqlite "UPDATE trial SET outcome = 'instrument_error' WHERE trial_id = 2;
        UPDATE metric SET lo_us = 99e6, hi_us = 99e6 WHERE metric = 'lasting' AND trial_id = 2"
    { rejoin list part.sqlite; rejoin list part.sqlite --clusters; } > "$tmp/out"
    [ "$(grep -cE ' [0-9]\.[0-9]{3}' "$tmp/out")" -eq 2 ]
    run ! grep -F 99.000 "$tmp/out"
}

@test "list and the objective count the trials that ran to their end, and times after a fault" {
    drill control.sqlite --sizes 3 --trials 4 --faults stop,noop --aborted 1
    cd "$BATS_FILE_TMPDIR"
    sqlite3 control.sqlite "UPDATE study SET rto_us = 5000000"
    rejoin list control.sqlite | grep -E ' 8 +[0-9.]+ +recovered '
    # without a fault there was nothing to wait for
    [ "$(rejoin list control.sqlite --trials | grep -cE 'noop +[0-9]+ +recovered$')" -eq 4 ]
    rejoin list control.sqlite --clusters | grep -E ' 8 +[0-9.]+ +4 of 4 '
    rejoin summary control.sqlite | grep -F 'met in 4 of 4 trials'
}

@test "list shows a time that is not well known as summary does, and programs get a number" {
    drill rough.sqlite --sizes 3 --trials 2 --warmup 0
    cd "$BATS_FILE_TMPDIR"
    sqlite3 rough.sqlite "UPDATE study SET rto_us = 500000;
        UPDATE metric SET lo_us = 0, hi_us = 1e6, censored = -1 WHERE metric = 'lasting'"
    rejoin summary rough.sqlite | grep -E ' ≤ 1\.00 '
    rejoin list rough.sqlite | grep -E ' ≤ 1\.000 +recovered '
    rejoin list rough.sqlite --format csv | grep -F ',0.500,recovered'
    rejoin list rough.sqlite --clusters | grep -E ' ≤ 1\.000 +0 of 2, 2 undecided '
}

@test "--since and --until select trials everywhere" {
    year
    cd "$BATS_FILE_TMPDIR"
    rejoin summary year.sqlite --since 2026-01-04 > "$tmp/out"
    tr -s ' \n' ' ' < "$tmp/out" | grep -F 'only the trials that match this filter: a start since 2026-01-04 00:00:00 UTC.'
    grep -E '^year \(2026-01-05\).* 8 ' "$tmp/out"
    run ! grep -F 2026-01-02 "$tmp/out"
    run rejoin summary year.sqlite --since yesterday
    [ "$status" -eq 2 ]
    # before and after a date
    rejoin compare year.sqlite --since 2026-01-04 > "$tmp/out"
    grep -E '^  \* A is year.sqlite, before 2026-01-04: 3 drills$' "$tmp/out"
    grep -E '^  \* B is year.sqlite, since 2026-01-04: 2 drills$' "$tmp/out"
}

@test "over time: since when it takes longer is only said if the drills show it" {
    year 12
    sqlite3 "$BATS_FILE_TMPDIR/year.sqlite" "UPDATE metric SET lo_us = lo_us + 2000000, hi_us = hi_us + 2000000
        WHERE metric = 'lasting' AND trial_id IN (SELECT trial_id FROM trial WHERE study_id >= 7)"
    rejoin page "$BATS_FILE_TMPDIR/year.sqlite" -o "$tmp/page.html"
    grep -F 'Since 2026-01-07, the time without a stable master has been longer: ' "$tmp/page.html"
    [ "$(grep -o '2026-01-[01][0-9], [^<]*: median [^<]*, slowest ' "$tmp/page.html" | wc -l)" -eq 12 ]
    # the same change, seen by five drills
    year
    sqlite3 "$BATS_FILE_TMPDIR/year.sqlite" "UPDATE metric SET lo_us = lo_us + 2000000, hi_us = hi_us + 2000000
        WHERE metric = 'lasting' AND trial_id IN (SELECT trial_id FROM trial WHERE study_id >= 4)"
    rejoin summary "$BATS_FILE_TMPDIR/year.sqlite" > "$tmp/out"
    grep -F 'There are too few drills to show a trend in the time without a stable master.' "$tmp/out"
}

@test "over time: several drills of one day are told apart by the time" {
    drill day.sqlite --sizes 3 --trials 6 --warmup 0 --studies 3
    sqlite3 "$BATS_FILE_TMPDIR/day.sqlite" "UPDATE study SET name = 'day', created_utc_us = 1767225600000000 + study_id * 3600000000"
    rejoin summary "$BATS_FILE_TMPDIR/day.sqlite" > "$tmp/out"
    [ "$(grep -cE '^2026-01-01 0[123]:00 +day ' "$tmp/out")" -eq 3 ]
}

@test "over time: what changed since the drill before is marked" {
    year
    sqlite3 "$BATS_FILE_TMPDIR/year.sqlite" "UPDATE cluster SET version = '9.2.0' WHERE study_id >= 3;
        UPDATE cluster SET settings = '{\"a.b\": \"7s\"}' WHERE study_id = 5"
    rejoin summary "$BATS_FILE_TMPDIR/year.sqlite" > "$tmp/out"
    grep -E '^2026-01-03 +version 9.2.0$' "$tmp/out"
    grep -E '^2026-01-05 .*; heap not set; a.b 7s$' "$tmp/out"
    rejoin page "$BATS_FILE_TMPDIR/year.sqlite" -o "$tmp/page.html"
    grep -F '<title>2026-01-03: version 9.2.0</title>' "$tmp/page.html"
}

@test "over time: a median between a time and a timeout is a lower bound" {
    drill late.sqlite --sizes 3 --trials 6 --warmup 0 --studies 3
    sqlite3 "$BATS_FILE_TMPDIR/late.sqlite" "UPDATE study SET name = 'late';
        UPDATE metric SET lo_us = 120e6, hi_us = NULL, censored = 1
        WHERE metric = 'lasting' AND trial_id IN (1, 2, 3, 7, 8)"
    rejoin summary "$BATS_FILE_TMPDIR/late.sqlite" --full --format md | tr -s ' ' | tee "$tmp/out"
    grep -E '^. 2026-01-01 .* ≥ 120.00 .* 6 . ≥ 60[.][0-9]+ ' "$tmp/out"
    grep -E '^. 2026-01-02 .* ≥ 120.00 .* 6 . [0-9][.][0-9]+ ' "$tmp/out"
}
