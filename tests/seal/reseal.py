#!/usr/bin/env python3
"""Gives a recording a new seal, as if it had been recorded as it is now. For tests that edit one on purpose.

    reseal.py DB...

Anybody who can write a recording can do this; only a head or key from elsewhere shows it. Signatures are dropped. A
study with a session that has not ended stays open, as an older rejoin leaves it.
"""

import os
import sqlite3
import sys

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from canonical import Study  # noqa: E402


def relink_sign_offs(db, study, head):
    """Returns the last link, or None."""
    ids = db.execute("SELECT sign_off_id FROM sign_off WHERE study_id = ? ORDER BY 1", (study.id,)).fetchall()
    if not ids:
        return None
    trigger, = db.execute("SELECT sql FROM sqlite_schema WHERE name = 'sign_off_stays'").fetchone()
    db.execute("DROP TRIGGER sign_off_stays")
    db.execute("UPDATE sign_off SET head = ? WHERE study_id = ? AND head IS NOT NULL", (head, study.id))
    links = list(study.sign_off_links())
    for (sign_off_id,), link in zip(ids, links):
        db.execute("UPDATE sign_off SET hash = ? WHERE sign_off_id = ?", (link, sign_off_id))
    db.execute(trigger)
    return links[-1]


def seal_study(db, study_id, created_us):
    study = Study(db, study_id)
    is_open = db.execute("SELECT 1 FROM session WHERE study_id = ? AND ended_by IS NULL",
                         (study_id,)).fetchone()
    trials = db.execute(
        "SELECT trial_id, coalesce(t.end_utc_us, e.start_utc_us + coalesce(t.end_us, t.base_us) - e.start_mono_us)"
        " FROM trial t JOIN session e USING (session_id)"
        " WHERE t.study_id = ? AND (outcome IS NOT NULL OR NOT ?) ORDER BY 1", (study_id, bool(is_open))).fetchall()
    for ordinal, (trial_id, ended_us) in enumerate(trials, 1):
        db.execute("INSERT INTO seal VALUES (?, ?, x'', x'', ?)", (trial_id, ordinal, ended_us))
    chain = study.begin()
    for trial_id, _, digest, chain, _ in study.seals():
        db.execute("UPDATE seal SET hash = ?, chain = ? WHERE trial_id = ?", (digest, chain, trial_id))
    head = None if is_open else study.head(chain, len(trials), created_us)
    last_link = relink_sign_offs(db, study, head)
    if head:
        db.execute("INSERT INTO study_seal VALUES (?, ?, ?, ?, NULL, NULL, ?)",
                   (study_id, head, len(trials), created_us, last_link))


def renumber(db):
    """After trials were deleted: removes unused snapshots, and closes the gaps in the row numbers."""
    db.execute("DELETE FROM snapshot WHERE snapshot_id NOT IN (SELECT snapshot_id FROM sample WHERE outcome = 0)")
    tables = [name for name, in db.execute("SELECT name FROM sqlite_schema WHERE type = 'table'")]
    packed = {"sample": "sample_key", "health_poll": "health_key", "write_probe": "write_key"}
    for parent in ("trial", "step", "incident", "snapshot"):
        users = [(table, key[3]) for table in tables for key in db.execute(f"PRAGMA foreign_key_list({table})")
                 if key[2] == parent]
        for new, (old,) in enumerate(db.execute(f"SELECT {parent}_id FROM {parent} ORDER BY 1").fetchall(), 1):
            for table, column in [(parent, f"{parent}_id")] + users:
                if parent == "trial" and table in packed:
                    key = packed[table]
                    db.execute(f"UPDATE {table} SET {key} = {key} - (? << 42) WHERE {key} >> 42 = ?", (old - new, old))
                else:
                    db.execute(f"UPDATE {table} SET {column} = ? WHERE {column} = ?", (new, old))


def reseal(db):
    db.execute("DELETE FROM seal")
    db.execute("DELETE FROM study_seal")
    if db.execute("SELECT 1 FROM sqlite_schema WHERE name = 'interim_seal'").fetchone():
        db.execute("DELETE FROM interim_seal")
    for study_id, created_us in db.execute("SELECT study_id, created_utc_us FROM study").fetchall():
        seal_study(db, study_id, created_us)
    db.commit()


if __name__ == "__main__":
    for path in sys.argv[1:]:
        connection = sqlite3.connect(path)
        reseal(connection)
        connection.close()
