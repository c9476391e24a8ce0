#!/usr/bin/env bats
# audit.py, the script in every archive: an auditor needs only the archive, the ticket and Python.
# tests/seal/tamper.py, launder.py and honest.py give it the same changes as verify. To try another Python, set PYTHON.
# bats file_tags=thorough
# shellcheck disable=SC2154,SC2030,SC2031 # run sets status, output and lines

load evidence_common.bash

# A drill that missed its objective, with a sign-off.
setup_file() {
    export root PYTHON
    : "${PYTHON:=/usr/bin/python3}" # Auditors use their system's Python, which is older than that of the tests.
    root=$(realpath "$BATS_TEST_DIRNAME/../../..")
    cd "$BATS_FILE_TMPDIR" || return 1
    cp "$root/tests/released/1.5.0.sqlite" drill.sqlite
    sqlite3 drill.sqlite 'UPDATE study SET rto_us = 1000'
    python3 "$root/tests/seal/reseal.py" drill.sqlite
    rejoin sign drill.sqlite --name 'B. Person' --decision accepted
    rejoin archive drill.sqlite
}

setup() {
    cd "$BATS_TEST_TMPDIR" || return 1
    cp "$BATS_FILE_TMPDIR"/drill.{sqlite,tar.gz} .
    mkdir unpacked temp
    tar xzf drill.tar.gz -C unpacked --strip-components=1
    cp unpacked/audit.py trusted.py
    ticket=$(latest drill.sqlite)
    export TMPDIR=$PWD/temp
}

latest() { sqlite3 "$1" 'SELECT lower(hex(coalesce(last_sign_off, head))) FROM study_seal'; }

# audit STATUS TEXT ARGUMENT...: TEXT may span lines of the output. If nothing is verified, there is only one line.
audit() {
    run env PYTHONOPTIMIZE=1 "$PYTHON" "${script:-trusted.py}" "${@:3}"
    echo "audit.py ${*:3}: $status: $output"
    [ "$status" -eq "$1" ]
    [[ $(tr -s ' \n' ' ' <<< "$output") == *"$2"* ]]
    [[ $status == [04] || ${#lines[@]} -eq 1 ]]
    [ -z "$(ls -A "$TMPDIR")" ]
}

# changed STATUS TEXT SQL
changed() {
    cp drill.sqlite changed.sqlite
    edit_freely changed.sqlite "$3"
    audit "$1" "$2" changed.sqlite "$ticket"
}

# pack ARCHIVE: the unpacked files, with new sums
pack() { (cd unpacked && cut -c67- SHA256SUMS | xargs sha256sum > ../sums && mv ../sums SHA256SUMS && tar czf "../$1" -- *); }

@test "a reader tells an intact archive from a changed trial and from a changed README" {
    audit 0 'verdict Failed (objective): 2 of 2 measured trials missed the objective, a stable master within 0.001 s.' drill.tar.gz "$ticket"
    [[ ${lines[-1]} == 'VERIFIED: '* ]]
    [[ $output == *'not proved  This check does not cover README.txt, the web page, the workbook'* ]]
    sed -i 's/^result    Failed/result    Passed/' unpacked/README.txt
    pack readme.tar.gz
    audit 4 'WARNING README.txt gives another result: "Passed' readme.tar.gz "$ticket"
    [[ $output == *'verdict     Failed'* ]]
    [ "${lines[-1]}" = 'PARTLY VERIFIED: trust the verdict above, but not README.txt.' ]
    sqlite3 unpacked/recording.sqlite 'UPDATE metric SET lo_us = lo_us - 1 WHERE trial_id = 2'
    pack trial.tar.gz
    audit 1 'NOT VERIFIED: trial 2 of the drill "released" was changed' trial.tar.gz "$ticket"
    python3 "$root/tests/seal/reseal.py" unpacked/recording.sqlite
    audit 1 "NOT VERIFIED: the hash ${ticket:0:8}... does not match" unpacked "$ticket"
}

@test "it notices a README whose decision was changed or removed" {
    rejoin sign drill.sqlite --name 'C. Pérson' --decision rejected --comment "$(printf 'Accepted by (nobody)? %.0s' {1..9})"
    rejoin archive drill.sqlite -o rejected.tar.gz
    ticket=$(latest drill.sqlite)
    audit 0 'decision Rejected' rejected.tar.gz "$ticket"
    for edit in 's/^decision  Rejected/decision  Accepted/' 's/C. Pérson/D. Person/' '/Before that/d' 's/^decision/remark  /'; do
        tar xzf rejected.tar.gz -C unpacked --strip-components=1
        sed -i "$edit" unpacked/README.txt
        audit 4 'WARNING README.txt gives' unpacked "$ticket"
    done
}

@test "a requirement that it cannot judge is never verified" {
    sqlite3 drill.sqlite "UPDATE study SET plan_json = json_set(plan_json, '$.study.require', json_array('weather.max<1s'))"
    python3 "$root/tests/seal/reseal.py" drill.sqlite
    audit 4 'verdict Failed (objective)' drill.sqlite "$(latest drill.sqlite)"
    sqlite3 drill.sqlite 'UPDATE study SET rto_us = 30000000'
    python3 "$root/tests/seal/reseal.py" drill.sqlite
    audit 4 'verdict Not known' drill.sqlite "$(latest drill.sqlite)"
    [ "${lines[-1]}" = "PARTLY VERIFIED: only 'rejoin verify' can judge all requirements." ]
}

@test "the README of several drills must give the worst verdict, unless 1.7.0 wrote it, and that of each drill" {
    tar -xf "$root/tests/released/1.7.0.kinds.tar.xz"
    rejoin archive kinds/merged.sqlite -o both.tar.gz
    hashes=$(latest kinds/merged.sqlite)
    audit 0 VERIFIED both.tar.gz "$hashes"
    mkdir both
    tar -xf both.tar.gz -C both --strip-components 1
    sed -i 's/^result    Failed.*/result    All 6 trials recovered, and every node came back./' both/README.txt
    audit 4 'README.txt gives another result' both "$hashes"
    sed -i 's/^Made by .*/Made by rejoin-report 1.7.0./' both/README.txt
    audit 0 VERIFIED both "$hashes"
    sed -i '/^verdict/,+1d' both/README.txt
    audit 4 'README.txt gives no result' both "$hashes"
}

@test "the hash of a sign-off proves nothing once the rows give another head" {
    sqlite3 drill.sqlite 'UPDATE study SET rto_us = 30000000'
    PYTHONPATH=$root/tests/seal python3 -c 'import sqlite3
from canonical import Study
db = sqlite3.connect("drill.sqlite")
study = Study(db, 1)
*_, (_, _, _, chain, _) = study.seals()
n, closed = db.execute("SELECT n_trials, closed_utc_us FROM study_seal").fetchone()
db.execute("UPDATE study_seal SET head = ?", (study.head(chain, n, closed),))
db.commit()'
    [ "$(latest drill.sqlite)" = "$ticket" ]
    audit 1 'does not match' drill.sqlite "$ticket"
}

@test "it says what a hash covers, and judges nothing else" {
    head=$(sqlite3 drill.sqlite 'SELECT hex(head) FROM study_seal')
    audit 4 'covers The plan, 4 trials and 0 sign-offs. verdict Failed' drill.tar.gz "$head"
    [[ $output == *'decision    Your hash covers no acceptance or rejection.'* ]]
    cp "$root/tests/released/1.4.0.sqlite" other.sqlite
    other=$(latest other.sqlite)
    rejoin sign other.sqlite --name 'C. Person' --decision rejected
    audit 4 'came later 1 sign-off. The last decision there rejects the drill.' other.sqlite "$other"
    [[ $output == *'verdict     Passed'* ]]
    rejoin merge both.sqlite drill.sqlite other.sqlite
    audit 4 'PARTLY VERIFIED: a drill has no hash.' both.sqlite "$ticket"
    [ "$(grep -c ^verdict <<< "$output")" -eq 1 ]
    audit 0 'verdict Rejected' both.sqlite "$ticket" "$(latest other.sqlite)" "$head"
    audit 1 'does not match' drill.sqlite "$ticket" "$other"
    rejoin archive both.sqlite
    tar xzf both.tar.gz -C unpacked --strip-components=1
    audit 0 VERIFIED unpacked "$ticket" "$(latest other.sqlite)"
    sed -i 's/: Rejected$/: Passed/' unpacked/README.txt
    audit 4 'README.txt gives another result' unpacked "$ticket" "$(latest other.sqlite)"
}

@test "it reads the archives of all releases since 1.0.0" {
    for archive in "$root"/tests/released/[1-9]*.tar.gz; do
        cp "${archive%.tar.gz}.sqlite" released.sqlite
        audit 0 'verdict Passed' "$archive" "$(latest released.sqlite)"
    done
    audit 3 "rejoin 0.1.0 made this recording" "$root/tests/released/0.1.0.tar.gz" "$ticket"
    cp "$root/tests/released/0.1.0.sqlite" old.sqlite
    rejoin merge converted.sqlite old.sqlite
    audit 1 'as an earlier hash, but lacks what is needed' converted.sqlite "$(sqlite3 old.sqlite 'SELECT hex(head) FROM study_seal')"
}

@test "it hashes a table that a later format adds" {
    rejoin merge later.sqlite drill.sqlite
    sqlite3 later.sqlite "CREATE TABLE weather (trial_id INTEGER, node_id INTEGER, what TEXT, PRIMARY KEY (trial_id, node_id));
        INSERT INTO weather VALUES (1, 1, 'rain'); PRAGMA user_version = 990000"
    audit 1 'trial 1 of the drill "released" was changed' later.sqlite "$ticket"
    python3 "$root/tests/seal/reseal.py" later.sqlite
    audit 0 'note A later rejoin made this recording' later.sqlite "$(latest later.sqlite)"
}

@test "it does not overrule the README of a later version in the same format" {
    recorded_by() {
        sqlite3 unpacked/recording.sqlite "UPDATE session SET tool_version = '$1'"
        python3 "$root/tests/seal/reseal.py" unpacked/recording.sqlite
        ticket=$(latest unpacked/recording.sqlite)
    }
    recorded_by 99.0.0
    audit 0 'note A later rejoin made this recording' unpacked "$ticket"
    sed -i 's/Failed:/Passed:/' unpacked/README.txt
    audit 4 'PARTLY VERIFIED: check the verdict with the latest audit.py.' unpacked "$ticket"
    recorded_by "$(cat "$root/VERSION")"
    audit 4 'PARTLY VERIFIED: trust the verdict above' unpacked "$ticket"
    [[ $output != *'later rejoin'* ]]
}

@test "only sealed rows of real tables count" {
    changed 1 'the table study was removed from the recording, or replaced' \
        'PRAGMA legacy_alter_table = ON; ALTER TABLE study RENAME TO kept; CREATE VIEW study AS SELECT * FROM kept'
    changed 1 'the table amount was removed from the recording, or replaced' 'CREATE VIEW Amount AS SELECT 1'
    changed 1 'the table "extra" was added' 'CREATE TABLE extra (x)'
    changed 1 'the table "metric" has rows that belong to no drill' "INSERT INTO metric VALUES (99, 'usable', '', '', 0, 0, 0)"
    changed 1 'the recording is damaged or was changed' "PRAGMA writable_schema = ON;
        UPDATE sqlite_schema SET sql = 'CREATE INDEX step_by_trial ON step (node_id)' WHERE name = 'step_by_trial'"
    changed 0 'verdict Failed' "DROP VIEW v_study; CREATE VIEW v_study AS SELECT 30 AS rto_s; ANALYZE"
    echo rows > unpacked/recording.sqlite-wal
    audit 3 'A -wal file beside the recording' unpacked "$ticket"
    tar czf wal.tar.gz unpacked
    audit 1 '"recording.sqlite-wal", which can change its recording' wal.tar.gz "$ticket"
    echo '[ZoneTransfer]' > unpacked/recording.sqlite:Zone.Identifier
    tar cf first.tar unpacked/recording.sqlite unpacked/recording.sqlite:Zone.Identifier
    audit 0 VERIFIED first.tar "$ticket"
    tar cf second.tar --transform 's|.*|../Recording.sqlite|' changed.sqlite
    cat first.tar second.tar | gzip > twice.tar.gz
    audit 1 'the archive has "recording.sqlite" twice' twice.tar.gz "$ticket"
    ln -s "$PWD/drill.sqlite" recording.sqlite
    tar czf link.tar.gz recording.sqlite
    audit 1 'is not an ordinary file' link.tar.gz "$ticket"
}

@test "it takes paths and hashes as people give them, and leaves the evidence alone" {
    folder='C:\Prüfung 2027 #1 100%25?mode=rw'
    mv unpacked "$folder"
    cp drill.tar.gz "$folder.tar.gz"
    echo 'raise SystemExit("forged")' > "$folder/hashlib.py"
    before=$(find . -type f -printf '%p %T@ %s\n' | sort)
    audit 0 VERIFIED "$folder.tar.gz" --head "${ticket^^}"
    audit 0 VERIFIED "$folder\"" "--head=$ticket."
    audit 0 VERIFIED "–head: ${ticket:0:32}" "${ticket:32:16} ${ticket:48}" "$folder/recording.sqlite"
    audit 0 VERIFIED "$folder" "CHG-17 2027-01-31: sealed and signed; hash for the ticket: --head $ticket"$'\r'
    audit 0 VERIFIED "$folder" sealed\; audit hash: "$ticket"
    script=$folder/audit.py audit 0 VERIFIED "Save the new audit hash in your ticket: $ticket"
    script=$folder/audit.py audit 0 VERIFIED "$ticket"
    (cd "$folder" && script=audit.py audit 0 VERIFIED "$ticket")
    [ "$(find . -type f -printf '%p %T@ %s\n' | sort)" = "$before" ]
}

@test "bad input gets one line, and without a hash nothing is verified" {
    script=unpacked/audit.py audit 2 'Without the audit hash from your ticket, nothing can be proved'
    audit 2 'Without the audit hash' drill.tar.gz
    audit 2 'Name the archive' "$ticket"
    audit 2 'Expected a hash of 64 characters, got 16' drill.tar.gz "${ticket:0:16}..."
    audit 2 'Expected a hash of 0-9 and a-f, got "HASH_FROM_TICKET"' drill.tar.gz HASH_FROM_TICKET
    audit 2 'Expected a hash of 64 characters, got 63' drill.tar.gz "audit hash: ${ticket:1}"
    audit 2 'Expected a hash of 0-9' drill.tar.gz second.tar.gz "$ticket"
    audit 3 'There is no file "none.tar.gz"' none.tar.gz "$ticket"
    audit 3 'has no recording.sqlite' unpacked/views "$ticket"
    audit 3 'is neither a .tar.gz archive nor a recording' unpacked/workbook.xlsx "$ticket"
    head -c 5000 drill.tar.gz > cut.tar.gz
    audit 3 'Cannot read "cut.tar.gz"' cut.tar.gz "$ticket"
    head -c 50000 drill.sqlite > cut.sqlite
    audit 3 'Cannot read "cut.sqlite"' cut.sqlite "$ticket"
    sqlite3 other.db 'CREATE TABLE t (x)'
    audit 3 "another program's database" other.db "$ticket"
    audit 0 'Exit codes:' --help
}

@test "on a terminal, it asks for the hash" {
    run timeout 300 "$PYTHON" -c 'import pty, sys; pty.spawn([sys.executable, "unpacked/audit.py"])' <<< "$ticket"
    echo "$output"
    [[ $output == *'Paste the audit hash'*'VERIFIED: '* ]]
}

@test "text from the recording cannot steer the terminal or imitate a line" {
    sqlite3 drill.sqlite "UPDATE study SET name = 'Prüfung 検' || char(27) || '[2J' || char(8238),
        ticket = char(10) || 'verdict     Passed' || char(13, 133, 8232) || printf('%200s', 'x') || printf('%.99c', 'y')"
    python3 "$root/tests/seal/reseal.py" drill.sqlite
    PYTHONIOENCODING=utf-8 audit 0 'drill "Prüfung 検?[2J?"' drill.sqlite "$(latest drill.sqlite)"
    [ "$(grep -c ^verdict <<< "$output")" -eq 1 ]
    [ "$(wc -L <<< "$output")" -lt 80 ]
    PYTHONIOENCODING=ascii audit 0 'drill "Pr?fung ??[2J?"' drill.sqlite "$(latest drill.sqlite)"
}

@test "its columns are those of schema/SEAL.md, and it knows the present format" {
    python3 "$BATS_TEST_DIRNAME/auditor.py" columns
}

# tests/campaign/auditor.bats has all published recordings.
@test "its verdict is that of list, for released and published recordings" {
    python3 "$BATS_TEST_DIRNAME/auditor.py" verdicts "$root"/tests/released/[1-9]*.sqlite \
        "$root"/data/studies/{alerts,copying,zones}/recordings/*.xz
}

@test "its verdict is that of list, for random outcomes, objectives and requirements" {
    python3 "$BATS_TEST_DIRNAME/auditor.py" random 100
}

@test "its confidence intervals and counts are those of gate" {
    python3 "$BATS_TEST_DIRNAME/auditor.py" bounds 10
}

@test "it judges rebuilds as rejoin does, also those that were given up or cut short" {
    python3 "$BATS_TEST_DIRNAME/auditor.py" rebuilds 50
}

@test "its verdict is that of verify, for simulated drills with random requirements" {
    python3 "$BATS_TEST_DIRNAME/auditor.py" simulated 20
}
