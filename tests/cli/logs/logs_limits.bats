#!/usr/bin/env bats
# rejoin logs reads what is within its limits, and reports whatever it drops.
# bats file_tags=thorough
# shellcheck disable=SC2154 # run sets stderr

bats_require_minimum_version 1.5.0
load logs_common.bash

MIB=$((1024 * 1024))
SPLIT="; split it into one entry per line, as \"jq -c '.hits.hits[]'\" does for a search response"

setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
    { changed 2026-01-01T00:00:00,000 a b '' 5; changed 2026-01-01T00:00:01,000 a '' c 6; } > a.log
    says 2026-01-01T00:00:00,000 b started > quiet.log
}

filler() { head -c "$1" /dev/zero | tr '\0' x; }

# response N [INDENT]: a search response with the lines of a.log, and N hits of 1 MiB
response() {
    python3 -c 'import json, sys
sources = [{"message": line.strip()} for line in open("a.log")] + [{"labels": "x" * 2**20}] * int(sys.argv[1])
print(json.dumps({"hits": {"hits": [{"_source": each} for each in sources]}}, indent=sys.argv[2] or None))' "$1" "${2-}"
}

# reads FILE: it has the election, and nothing is reported
reads() {
    json "$1"
    jq -e '(.elections | length) == 1 and .warnings == [] and .not_logs == []' <<< "$output"
}

# warns FILE TEXT N: beside another log, the file gives this one warning and N elections
warns() {
    json quiet.log "$1"
    jq -e --arg text "$2" --argjson n "$3" \
        '(.elections | length) == $n and (.warnings | length == 1 and (.[0] | contains($text))) and .not_logs == []' <<< "$output"
}

# is_dropped FILE TEXT: that is an error if there is no other log, and a warning otherwise
is_dropped() {
    run -3 rejoin logs "$1"
    echo "$output"
    [[ $output == *"error: "*"$2"* ]]
    warns "$1" "$2" 0
}

@test "a search response is read up to the limit, and beyond it, jq leads out" {
    response 17 > hits.json
    reads hits.json
    response 65 > hits.json
    is_dropped hits.json "hits.json: skipped a line that is longer than 64 MiB$SPLIT"
    response 65 ' ' > hits.json
    is_dropped hits.json "hits.json: skipped a JSON object that is larger than 64 MiB$SPLIT"
    jq -c '.hits.hits[]' hits.json > lines.json
    reads lines.json
}

@test "the manual's filters for other exports keep the election" {
    jq -Rn '[inputs | {message: .}]' a.log | jq -c '.[]' > list.json
    reads list.json
    jq -Rn '{events: [inputs | {timestamp: 1, message: .}]}' a.log | jq -c '.events[]' > aws.json
    reads aws.json
    jq -Rn '{data: {result: [{values: [inputs | ["1", .]]}]}}' a.log | jq -c '.data.result[].values[] | {line: .[1]}' > loki.json
    reads loki.json
}

@test "only the long line or the large object is dropped, and no part of it is taken for an entry" {
    { head -n 1 a.log; filler $((64 * MIB)); echo; tail -n 1 a.log; } > long.log
    reads long.log
    { head -n 1 a.log; filler $((65 * MIB)); changed 2026-01-01T00:00:00,500 a '' d 6; tail -n 1 a.log; } > long.log
    warns long.log 'longer than 64 MiB' 1
    [[ $output != *'"new_master":"d"'* ]]
    { printf '{\n"labels": [\n'; filler $((65 * MIB)) | fold -w $MIB | sed 's/.*/"&",/'; printf '""]}\n'; response 0 ' '; } > pages.json
    warns pages.json 'larger than 64 MiB' 1
}

@test "a truncated or invalid export is reported, but not the last line of a log that is being written" {
    response 0 | head -c -3 > cut.json
    json cut.json
    [[ $output == *'"cut.json: a JSON object is truncated or invalid'* ]]
    response 0 ' ' | head -n -2 > cut.json
    is_dropped cut.json 'cut.json: a JSON object is truncated or invalid'
    response 0 ' ' | sed '1a "took": 99999999999999999999999,' > invalid.json
    json invalid.json
    [[ $output == *'"invalid.json: a JSON object is truncated or invalid'* ]]
    { jq -Rc '{message: .}' a.log; printf '{"message": "[2026-'; } > growing.json
    reads growing.json
}

@test "a record of Fluent Bit is no broken JSON, but an arrow in a value excuses nothing" {
    sed 's/.*/[0] es: [1.5, {"log"=>"&"}]/' a.log > fluent.log
    reads fluent.log
    sed 's/.*/{"tag": "a=>b", "log": "&/' a.log > cut.json
    warns cut.json 'a JSON object is truncated or invalid' 1
}

@test "memory that runs out within an object is reported, wherever that happens" {
    limited() { (ulimit -v "$1" && rejoin logs "$2"); }
    limited 150000 a.log || skip "this build needs more address space"
    { printf '{"other": ['; filler 4000000 | sed 's/x/{},/g'; echo "$(response 0)]}"; } > objects.json
    echo "{\"other\": \"$(filler $((60 * MIB)))\"}" > string.json
    for kilobytes in 150000 175000 200000; do
        for file in objects.json string.json; do
            run -3 limited "$kilobytes" "$file"
            [ "$output" = 'rejoin: error: out of memory' ]
        done
    done
}

@test "a quote that is left open in a CSV file is reported, but not a long cell" {
    rows() { sed 's/.*/1,"&"/' a.log; }
    { echo time,message; echo "1,\"$(filler $((2 * MIB)))\""; rows; } > long.csv
    reads long.csv
    { echo time,message; echo '1,"open'; rows; } > open.csv
    is_dropped open.csv 'open.csv: the row in line 2 lacks a closing quote'
    { echo title; echo time,message; rows; echo '1,"open'; echo '1,"open"'; echo '1,"open'; rows; } > merged.csv
    warns merged.csv 'merged.csv: the row in line 5 lacks a closing quote' 1
    { echo time,message,host; printf '1,"two\n""quoted"" lines",x\n'; rows; } > lines.csv
    reads lines.csv
    { echo time,message; echo '1,"open'; filler $MIB; echo; rows; } > open.csv
    warns open.csv 'open.csv: the row in line 2 does not end within 1 MiB' 1
}

@test "an entry behind a long prefix is reported" {
    sed "s/^/$(filler 398) /" a.log > labels.log
    reads labels.log
    sed "s/^/$(filler 399) /" a.log > labels.log
    is_dropped labels.log 'labels.log: skipped master-related lines with a prefix of 400 bytes or more'
}

@test "archives are read to a depth of four" {
    tar -cf 1.tar a.log
    for i in 1 2 3 4; do tar -czf $((i + 1)).tar "$i.tar"; done
    reads 4.tar
    is_dropped 5.tar 'cannot read 5.tar/4.tar/3.tar/2.tar/1.tar/a.log: it is inside more than 4 archives'
}

@test "a log that begins with NUL bytes is read, however many they are and wherever the log is" {
    local n file
    mkdir folder
    for n in 1 512 $((65 * MIB)); do
        rm -f folder/es.log
        truncate -s "$n" folder/es.log
        cat a.log >> folder/es.log
        gzip -1 < folder/es.log > es.log.gz
        tar -cSf logs.tar folder es.log.gz
        for file in folder es.log.gz; do warns "$file" "contains $n NUL bytes" 1; done
        warns <(cat folder/es.log) "contains $n NUL bytes" 1
        warns - "contains $n NUL bytes" 1 < es.log.gz
        json logs.tar
        [ "$(jq -c '[.elections, .warnings] | map(length)' <<< "$output")" = '[1,2]' ]
    done
}

@test "a tar file that ends with a zip file is read whole" {
    python3 -m zipfile -c quiet.zip quiet.log
    tar -cf logs.tar a.log quiet.zip
    reads logs.tar
}

@test "with --format csv, dropped input is reported on standard error, and --anonymize hides the file's name" {
    response 0 ' ' | head -n -2 > secret.json
    echo '<html>502 Bad Gateway</html>' > b.log
    run -0 --separate-stderr rejoin logs --format csv a.log b.log secret.json
    [ "${#lines[@]}" -eq 2 ]
    [[ $stderr == *'warning: secret.json: a JSON object is truncated'*'warning: 1 file is not in a recognized server log format: b.log' ]]
    run -0 rejoin logs --anonymize a.log secret.json
    [[ $output == *'! log 2: a JSON object is truncated'* ]]
    [[ $output != *secret* ]]
}

@test "with --format csv, an ordinary log folder gives no warning, but an unreadable log in it does" {
    local input
    mkdir logs
    cp a.log logs/shop.log
    echo '[2026-01-01T00:00:00.000+0000][8][gc] Using G1' | tee logs/gc.log > logs/gc.log.00
    echo '{"type":"audit", "timestamp":"2026-01-01T00:00:00,000+0000", "event.action":"access_granted"}' > logs/shop_audit.json
    gzip < logs/shop_audit.json > logs/shop_audit-2026-01-01-1.json.gz
    echo '# A fatal error has been detected by the Java Runtime Environment:' > logs/hs_err_pid8.log
    { printf 'JAVA PROFILE 1.0.2\0\n'; changed 2026-01-01T00:00:00,500 a '' d 6; filler $((65 * MIB)); } > logs/java_pid8.hprof
    gzip -1 < logs/java_pid8.hprof > logs/dump.gz
    tar -cf logs.tar logs
    for input in logs 'logs/*' logs.tar; do
        # shellcheck disable=SC2086 # the shell expands the pattern
        run -0 rejoin logs --format csv $input
        [ "$output" = "$(rejoin logs --format csv a.log)" ]
    done
    json logs
    jq -e '.warnings == [] and (.not_logs | length) == 7' <<< "$output"
    echo '<html>502 Bad Gateway</html>' > logs/b.log
    cut -d ' ' -f 3- a.log > logs/audit.log
    run -0 --separate-stderr rejoin logs --format csv logs
    [[ $stderr == *'2 files are not in a recognized server log format: logs/audit.log, logs/b.log' ]]
}
