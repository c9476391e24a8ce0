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
    says 3 'everything is healed, but' heal d.sqlite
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
