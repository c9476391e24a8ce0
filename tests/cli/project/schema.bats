#!/usr/bin/env bats
# schema/README.md explains every view and its columns, and schema.sql those of the tables.
# shellcheck disable=SC2016 # backticks are Markdown's

setup() {
    cd "$BATS_TEST_DIRNAME/../../.." || exit 1
}

columns_of_schema() {
    python3 -c '
import sqlite3
db = sqlite3.connect(":memory:")
db.executescript(open("schema/schema.sql", encoding="utf-8").read())
for (table,) in db.execute("SELECT name FROM sqlite_schema").fetchall():
    if not table.startswith("v_"):
        continue
    for (column,) in db.execute("SELECT name FROM pragma_table_xinfo(?)", (table,)):
        print(table + "." + column)
'
}

# Those that several views have are columns of "Columns".
columns_of_page() {
    awk '/^### / { table = $2 }
        /^\| `/ { for (i = 2; $i != "|"; i++) { gsub("[`,]", "", $i); print table "." $i } }' schema/README.md
}

@test "the data dictionary names only what the schema has, and an export explains every column" {
    run comm -13 <(columns_of_schema | sort) <(columns_of_page | grep -v '^Columns' | sort)
    [ -z "$output" ]
    [ "$(columns_of_page | wc -l)" -gt 70 ]
    rejoin export tests/cases/recorded/demo.sqlite --to "$BATS_TEST_TMPDIR/views"
    run python3 -c '
import json, sys
for view in json.load(open(sys.argv[1], encoding="utf-8"))["resources"]:
    if not view["description"].endswith("."):
        print(view["name"], "needs a whole sentence in its first line")
    for field in view["schema"]["fields"]:
        if not field.get("description"):
            print(view["name"], field["name"])
' "$BATS_TEST_TMPDIR/views/datapackage.json"
    [ -z "$output" ]
}

@test "every column has a meaning" {
    run awk -F '|' '/^\| `/ && $4 ~ /^ *\??$/' schema/README.md
    [ -z "$output" ]
    run grep -nE '^    [a-z_0-9]+ +(INTEGER|TEXT|BLOB)[^-]*$' schema/schema.sql
    [ -z "$output" ]
}

@test "no incident is explained that rejoin does not know" {
    diff <(sed -n '/define INCIDENTS/,/^$/p' schema/types/words.h | grep -oE '"[a-z_]+"' | tr -d '"' | sort) \
        <(sed -n '/^## Incidents/,$p' schema/README.md | grep -oE '^\* `[a-z_]+`' | grep -oE '[a-z_]+' | sort)
}

@test "actions and diagnoses are those of the collector" {
    for table in schema/types/fault:action_rows collector/trial/checks/diagnose:diagnosis_names; do
        words=$(sed -n "/${table#*:}\[N_/,/^};/p" "${table%:*}.c" | grep -oE '= \{?"[a-z_]+"' | grep -oE '[a-z_]+')
        [ -n "$words" ]
        for word in $words; do
            grep -E '^    (action|diagnosis) ' schema/schema.sql | grep -qw "$word" || {
                echo "$word"
                return 1
            }
        done
    done
}

@test "no statement reads a whole table for each trial" {
    tests/cli/project/plans.py
}
