#!/usr/bin/env python3
"""plans.py: fails if a statement of schema/sql/ reads a whole table once for each trial.

Such a statement either gets the number of a trial, or has a subquery that is run for each row. Statements for older
formats are left out, because their tables are not here.
"""
import glob
import re
import sqlite3
import sys

BY_CLUSTER = "touched_by_session"  # its subquery is run for each cluster of a session
ONE_TRIAL = re.compile(r"\btrial_id = \?1|\?1 << 42")


def statements():
    for path in glob.glob("schema/sql/*.sql"):
        with open(path, encoding="utf-8") as file:
            for part in re.split("^-- name: ", file.read(), flags=re.M)[1:]:
                yield part.split("\n", 1)


def repeated_scans(db, sql):
    """The tables or aliases that are scanned again and again."""
    per_row = set()
    for step, parent, _, text in db.execute("EXPLAIN QUERY PLAN " + sql, [1] * len(set(re.findall(r"\?\d", sql)))):
        if parent in per_row or text.startswith("CORRELATED") or ONE_TRIAL.search(sql):
            per_row.add(step)
            scan = re.match(r"SCAN (\w+)(?! VIRTUAL)\b", text)
            if scan and scan[1] != "CONSTANT":
                yield scan[1]


def main():
    db, n_checked, wrong = sqlite3.connect(":memory:"), 0, []
    with open("schema/schema.sql", encoding="utf-8") as file:
        db.executescript(file.read())
    db.executescript(dict(statements())["incident_index"])
    db.create_function("version_number", 1, len)  # Statements are only explained, so it is never called.
    growing = {table for (table,) in db.execute(
        "SELECT m.name FROM sqlite_schema m JOIN pragma_table_xinfo(m.name) c WHERE m.type = 'table' AND c.name = 'trial_id'")}
    for name, sql in statements():
        try:
            scanned = list(repeated_scans(db, sql))
        except sqlite3.Error:
            continue
        n_checked += bool(ONE_TRIAL.search(sql))
        wrong += [f"{name}: {alias}" for alias in scanned if name != BY_CLUSTER and (
            alias in growing or re.search(rf"\b({'|'.join(growing)}) {alias}\b", sql))]
    print("\n".join(wrong) or f"{n_checked} statements for one trial")
    return bool(wrong) or n_checked < 40


sys.exit(main())
