#!/usr/bin/env bats
# What was changed is never sealed, signed, merged or packed as if it were intact, and a later seal stays visible.
# bats file_tags=thorough
# shellcheck disable=SC2154 # run sets status and output

load ../common/sim_common.bash
load ../common/catalog.bash
load evidence_common.bash
load causes.bash

setup() {
    released=$BATS_TEST_DIRNAME/../../released
    cd "$BATS_TEST_TMPDIR" || exit 1
}
teardown() { [ -z "${sim_pid:-}" ] || sim_end; }

# all_refuse TEXT: every writer but heal refuses d.sqlite, and leaves its bytes alone
all_refuse() {
    cp d.sqlite before.sqlite
    says 3 "$1" sign d.sqlite --name me --decision accepted
    says 3 "$1" sign d.sqlite --key seal.key
    says 3 "$1" merge out.sqlite d.sqlite
    says 3 "$1" archive d.sqlite -o out.tar.gz
    says 3 "$1" run "$sim/plan.yml" --yes --db d.sqlite --resume --set trials=2
    cmp d.sqlite before.sqlite
    [ -z "$(compgen -G 'out*')" ]
}

@test "no edit, followed by up to three verbs, ends in a plain 'holds'" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    launder --cases 15
}

@test "a broken or removed seal is refused with its cause; an intact study goes on, and names its earlier head" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    make_keys
    rejoin run "$sim/plan.yml" --yes --db true.sqlite
    cp true.sqlite d.sqlite
    sqlite3 d.sqlite "UPDATE study SET approver = 'Somebody Else'"
    all_refuse "$STUDY_CHANGED"
    sqlite3 d.sqlite 'DELETE FROM study_seal'
    all_refuse "$SEAL_REMOVED"
    says 3 "$SEAL_REMOVED" heal d.sqlite
    cmp d.sqlite before.sqlite
    head=$(sqlite3 true.sqlite 'SELECT lower(hex(head)) FROM study_seal')
    rejoin run "$sim/plan.yml" --yes --db true.sqlite --resume --set trials=2
    says 0 "UTC; the audit hash before was $head" verify true.sqlite
    [ "${lines[-1]}" = 'true.sqlite: holds' ]
}

@test "an interrupted study is healed and sealed later; if it was changed, only its node comes back" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    killed d.sqlite
    sqlite3 d.sqlite '.backup true.sqlite'
    says 3 "$NO_SEAL_YET; run 'rejoin heal' first" sign d.sqlite --name me --comment x
    sqlite3 d.sqlite "UPDATE study SET approver = 'Somebody Else'"
    says 3 'no longer matches its interim seal' run "$sim/plan.yml" --yes --db d.sqlite --resume
    all_up
    says 3 'no longer matches its interim seal' heal d.sqlite
    says 1 'd.sqlite: DOES NOT HOLD' verify d.sqlite
    rejoin heal true.sqlite
    says 0 'later seal  drill sim: sealed later, by heal on 2' verify true.sqlite
    [[ $output == *'no seal covered the last trial or the end of the interrupted run.'* ]]
    [[ $output == *'warning     Drill sim was sealed later'* ]]
    [[ ${lines[-1]} == 'true.sqlite: holds, but it was sealed later'* ]]
}

@test "a study that a hook changes while it is recorded gets no seal" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    says 3 'another program changed the drill' run "$sim/plan.yml" --yes --db d.sqlite \
        --set "hooks.at_end=sqlite3 $PWD/d.sqlite 'UPDATE study SET ticket = 7'"
    says 3 'no longer matches its interim seal' heal d.sqlite
}

@test "an older recording without a head is only sealed by heal, and says so for ever" {
    make_keys
    cp "$released/1.1.0.sqlite" d.sqlite
    sqlite3 d.sqlite "UPDATE study SET approver = 'Somebody Else'; DELETE FROM study_seal"
    says 3 'the seal of drill released is missing' sign d.sqlite --key seal.key
    rejoin heal d.sqlite
    rejoin sign d.sqlite --key seal.key
    rejoin merge out.sqlite d.sqlite
    says 0 'no seal covered its study record, plan and settings' verify out.sqlite --key seal.pub
    [[ ${lines[-1]} == 'out.sqlite: holds, but it was sealed later'* ]]
}

@test "verify says what head, key and last sign-off have proved" {
    db=$released/1.2.0.sqlite
    says 0 'not proved  This check cannot tell if someone changed the recording and computed a new seal' verify "$db"
    [[ $output == *"not proved  The signer's identity was not checked"* ]]
    says 0 'proved      Nothing that was recorded has changed since you noted the hash' \
        verify "$db" --head "$(sqlite3 "$db" 'SELECT lower(hex(head)) FROM study_seal')"
    [[ $output == *'not proved  This check cannot tell if a sign-off was removed'* && $output != *'computed a new seal'* ]]
    says 0 'proved      No sign-off has been changed, removed or added' \
        verify "$db" --head "$(sqlite3 "$db" 'SELECT lower(hex(last_sign_off)) FROM study_seal')"
    [[ $output != *'This check cannot tell if a sign-off'* ]]
}

@test "gate refuses changed figures, and the summary warns first" {
    cp "$released/1.2.0.sqlite" d.sqlite
    rejoin gate d.sqlite --require 'lasting.max<5s' --format json > said
    grep -F 'The plan, trials and sign-offs match the seal.' said
    sqlite3 d.sqlite 'UPDATE metric SET lo_us = lo_us / 4, hi_us = hi_us / 4'
    says 3 "$TRIAL_CHANGED" gate d.sqlite --require 'lasting.max<5s'
    run rejoin summary d.sqlite
    echo "$output"
    [[ $(catalog <<< "${lines[0]}") == *'{changed}'* && $output != *Passed* ]]
}

@test "a study without a seal does not pass, whatever version it names, and heal does not change that" {
    for release in 1.2.0 1.4.0; do
        cp "$released/$release.sqlite" d.sqlite
        chmod u+w d.sqlite
        rejoin gate d.sqlite --require 'lasting.max<5s'
        sqlite3 d.sqlite "DELETE FROM study_seal; UPDATE session SET tool_version = '1.2.0'"
        cp d.sqlite healed.sqlite
        sqlite3 d.sqlite 'UPDATE session SET ended_by = NULL'
        sqlite3 healed.sqlite 'DELETE FROM seal'
        says 3 'is missing' gate healed.sqlite --require 'lasting.max<5s'
        rejoin heal healed.sqlite
        says 6 'The drill was sealed after the fact' gate healed.sqlite --require 'lasting.max<5s' --format json
        sqlite3 d.sqlite 'DELETE FROM seal'
        says 6 'The drill is not sealed' gate d.sqlite --require 'lasting.max<5s' --format json
        says 0 'The drill is not sealed' summary d.sqlite
        [[ $output != *Passed* ]]
        rm d.sqlite* healed.sqlite*
    done
}

@test "a cluster state that no longer matches its digest is found by the reports" {
    cp "$released/1.2.0.sqlite" d.sqlite
    sqlite3 d.sqlite "UPDATE snapshot SET master_name = 'n9' WHERE master_name = 'n2'"
    says 0 '"changed": true' summary d.sqlite --format json
    says 3 "$BAD_SNAPSHOT" gate d.sqlite --require 'lasting.max<5s'
}

@test "output for programs comes with a warning if the recording was changed" {
    cp "$released/1.2.0.sqlite" true.sqlite
    cp true.sqlite d.sqlite
    sqlite3 d.sqlite 'UPDATE metric SET lo_us = lo_us / 4, hi_us = hi_us / 4'
    for db in true d; do
        {
            rejoin summary "$db.sqlite" --format csv
            rejoin compare "$db.sqlite" --by fault --format csv
            rejoin list "$db.sqlite"
            rejoin export "$db.sqlite" --to "$db"
            rejoin metrics "$db.sqlite"
        } > "$db.out" 2> "$db.err"
    done
    [ "$(catalog < d.err | grep -c 'warning: d.sqlite: {changed}')" -eq 5 ]
    [ "$(cat true.err d.out | catalog | grep -c '{changed}')" -eq 0 ]
    grep '^rejoin_recording_changed{.*} 1$' d.out
    [ "$(grep -c rejoin_recording_changed true.out)" -eq 0 ]
}

@test "every report finds a changed trial in a large file, also among several files" {
    cp "$released/1.2.0.sqlite" d.sqlite
    cp "$released/1.3.0.sqlite" other.sqlite
    sqlite3 d.sqlite 'CREATE TABLE filler AS SELECT zeroblob(20000000); DROP TABLE filler;
        UPDATE metric SET lo_us = lo_us - 1 WHERE trial_id = (SELECT max(trial_id) FROM trial) AND lo_us > 0'
    finds_change() { tr -s '\n ' ' ' | grep -c 'its rows have changed since they were sealed'; }
    for other in '' other.sqlite; do
        for format in table md json csv; do
            rejoin summary ${other:+"$other"} d.sqlite --format "$format" 2>&1 | finds_change
        done
        rejoin list ${other:+"$other"} d.sqlite 2>&1 | finds_change
        rejoin page ${other:+"$other"} d.sqlite -o out.html
        finds_change < out.html
        rejoin workbook ${other:+"$other"} d.sqlite -o out.xlsx
        python3 -m zipfile -e out.xlsx sheets
        find sheets -name '*.xml' -exec cat {} + | finds_change
        rm -r out.html out.xlsx sheets
    done
    rejoin compare d.sqlite --by fault | finds_change
    rejoin compare other.sqlite d.sqlite | finds_change
    rejoin metrics d.sqlite 2>&1 | finds_change
    rejoin export d.sqlite --to tables 2>&1 | finds_change
    says 3 'does not match its seal' gate d.sqlite --require failed=0
}

@test "a study does not go on with another Java or other roles" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    rejoin run "$sim/plan.yml" --yes --db d.sqlite
    resume=(run "$sim/plan.yml" --yes --db d.sqlite --resume --set trials=2)
    echo 25 > "$sim/java"
    says 3 'node n1: the version of Java is Sim 25, but the recording has Sim 21' "${resume[@]}"
    rm "$sim/java"
    echo master data ingest > "$sim/roles"
    says 3 'node n1: the list of roles is ' "${resume[@]}"
    [[ $output == *ingest*'but the recording has'* ]]
    rm "$sim/roles"
    rejoin "${resume[@]}"
    [ "$(sqlite3 d.sqlite "SELECT count(outcome) FROM trial")" -eq 2 ]
    says 0 'd.sqlite: holds' verify d.sqlite
}

put_setting() {
    curl -fsS -X PUT "$(grep -o 'http://127.0.0.1:[0-9]*' "$sim/plan.yml" | head -n1)/_cluster/settings" \
        -d "{\"persistent\": {\"$1\": $2}}"
}

@test "a study does not go on after a setting was changed, removed or added" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    put_setting cluster.publish.timeout '"30s"'
    rejoin run "$sim/plan.yml" --yes --db d.sqlite
    resume=(run "$sim/plan.yml" --yes --db d.sqlite --resume --set trials=2)
    put_setting cluster.publish.timeout '"5s"'
    says 3 'node n1: cluster.publish.timeout is 5s, but the recording has 30s' "${resume[@]}"
    put_setting cluster.publish.timeout null
    says 3 'cluster.publish.timeout is not set, but the recording has 30s' "${resume[@]}"
    put_setting cluster.publish.timeout '"30s"'
    put_setting cluster.election.duration '"1s"'
    says 3 'cluster.election.duration is 1s, but the recording has no value' "${resume[@]}"
    put_setting cluster.election.duration null
    rejoin "${resume[@]}"
    [ "$(sqlite3 d.sqlite "SELECT count(outcome) FROM trial")" -eq 2 ]
}

@test "a report is only written through a symbolic link that -o names" {
    cp "$released/1.2.0.sqlite" x.sqlite
    echo mine > notes
    for output_of in page:html workbook:xlsx archive:tar.gz; do
        ln -s notes "x.${output_of#*:}"
        says 3 'is a symbolic link' "${output_of%:*}" x.sqlite
    done
    [ "$(cat notes)" = mine ]
    rejoin page x.sqlite -o x.html
    grep -q '<html' notes
}
