#!/usr/bin/env bats
# Only a changed record is a change: indexes, views and statistics are not, and neither is packing an archive again.
# shellcheck disable=SC2154 # run sets status and output

load ../common/sim_common.bash
load evidence_common.bash

setup() {
    released=$BATS_TEST_DIRNAME/../../released
    cd "$BATS_TEST_TMPDIR" || exit 1
}
teardown() { [ -z "${sim_pid:-}" ] || sim_end; }

schema_of() { sqlite3 "$1" 'SELECT type, name FROM sqlite_schema ORDER BY 1, 2'; }

@test "indexes, views and statistics are mentioned, and left out of copies" {
    cp "$released/1.4.0.sqlite" d.sqlite
    sqlite3 d.sqlite 'CREATE INDEX "my ""own""" ON sample (took_us); CREATE VIEW v_slow AS SELECT * FROM v_trial; ANALYZE'
    says 0 'note        the view v_slow was added' verify d.sqlite
    [[ $output == *'the index my "own" was added'*'the statistics table sqlite_stat1 was added'* ]]
    [ "${lines[-1]}" = 'd.sqlite: holds' ]
    rejoin sign d.sqlite --name me --decision accepted
    rejoin merge m.sqlite d.sqlite
    says 0 'm.sqlite: holds' verify m.sqlite
    [[ $output != *'was added'* ]]
    rejoin archive d.sqlite -o d.tar.gz
    tar -xzf d.tar.gz --strip-components=1
    diff <(schema_of "$released/1.4.0.sqlite") <(schema_of recording.sqlite)
}

@test "tables, triggers, and views that rejoin would read are changes" {
    for sql in 'CREATE TABLE mine (x)' 'CREATE TRIGGER mine AFTER INSERT ON step BEGIN SELECT 1; END' \
        'CREATE VIEW Probe AS SELECT 1' 'CREATE VIEW pragma_page_size AS SELECT 4096 AS page_size'; do
        cp "$released/1.2.0.sqlite" d.sqlite
        sqlite3 d.sqlite "$sql"
        says 1 'which this format does not know' verify d.sqlite
    done
}

# false_index TABLE COLUMN: adds an index of that column that lacks the rows
false_index() {
    edit_freely d.sqlite "CREATE INDEX mine ON $1 ($2) WHERE 0; PRAGMA writable_schema = ON;
        UPDATE sqlite_schema SET sql = replace(sql, ' WHERE 0', '') WHERE name = 'mine'"
}

@test "an added index that does not match its table is a change" {
    cp "$released/1.4.0.sqlite" d.sqlite
    false_index sample took_us
    says 1 'index mine' verify d.sqlite
}

@test "heal brings a node back, unless it cannot trust the steps to undo" {
    sim_start "$BATS_TEST_TMPDIR/sim"
    killed d.sqlite
    false_index step role
    says 3 'index mine' heal d.sqlite
    is_down n1
    sqlite3 d.sqlite "DROP INDEX mine; ALTER TABLE study ADD COLUMN mine TEXT; DROP VIEW open_step; CREATE TABLE notes (x);
        CREATE TRIGGER mine BEFORE UPDATE ON step BEGIN SELECT raise(ABORT, 'no'); END"
    says 3 'all nodes are restored, but' heal d.sqlite
    all_up
}

@test "an archive that was unpacked and packed again holds" {
    mkdir in
    tar -xzf "$released/1.4.0.tar.gz" -C in
    top=$(ls in)
    tar -czf folder.tar.gz -C in "$top"
    tar -czf dot.tar.gz -C in .
    tar -czf within.tar.gz -C "in/$top" .
    for name in folder dot within; do
        says 0 "$name.tar.gz: the recording holds" verify "$name.tar.gz"
    done
    mkdir "in/$top/approved"
    tar -czf more.tar.gz -C in "$top"
    says 1 'approved/ does not belong in an archive' verify more.tar.gz
}

@test "a desktop's files are named and a folder may be renamed, but no other file may be added" {
    local top='Prüfung 2026 (copy)'
    mkdir -p "in/$top" "in/__MACOSX/$top"
    tar -xzf "$released/1.4.0.tar.gz" -C "in/$top" --strip-components=1
    touch "in/._$top" "in/__MACOSX/$top/._page.html" "in/$top"/{.DS_Store,views/Thumbs.db,Desktop.ini,.directory} \
        "in/$top"/{\~\$workbook.xlsx,'views/.~lock.v_trial.csv#',page.html:Zone.Identifier}
    tar --format=pax --sort=name -czf desktop.tar.gz -C in .
    says 0 "note        Ignored 9 files added by a file manager: ._Pr" verify desktop.tar.gz
    [[ ${lines[-1]} == "desktop.tar.gz: the recording holds"* ]]
    touch "in/$top/result.txt"
    tar -cf more.tar -C "in/$top" .
    says 1 'result.txt does not belong in an archive' verify more.tar
    python3 -m zipfile -c desktop.zip in/__MACOSX
    says 3 "desktop.zip: is a zip file; if it holds an archive, unpack it" verify desktop.zip
    says 3 "pack it with 'tar -czf drill.tar.gz -C FOLDER .'" verify "in/$top"
}
