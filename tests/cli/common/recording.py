"""A recording, as the checks beside this read it."""
import contextlib
import os
import re
import sqlite3

SCHEMA = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../schema/schema.sql")


def opened(path):
    """A copy in memory, with the views of the present schema, as rejoin reads it."""
    db = sqlite3.connect(":memory:")
    with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as recording:
        recording.backup(db)
    with open(SCHEMA, encoding="utf-8") as f:
        schema = f.read()
    # A table that an older format lacks is read as empty.
    for table in re.findall(r"^CREATE TABLE (.*?^\).*?;)", schema, re.MULTILINE | re.DOTALL):
        db.execute("CREATE TABLE IF NOT EXISTS " + table)
    for view in re.findall(r"^CREATE (VIEW .*?;)$", schema, re.MULTILINE | re.DOTALL):
        db.execute("CREATE TEMP " + view)
    return db
