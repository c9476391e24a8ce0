#!/usr/bin/env python3
"""Compares what the script for auditors knows with rejoin.

    auditor.py columns           its sections are those of schema/SEAL.md, and its tables those of schema/schema.sql
    auditor.py verdicts FILE...  it verifies each recording, which may be an .xz file, and gives the verdict of list
    auditor.py random N          the same for N drills with random outcomes, objectives and requirements
"""

import csv
import json
import lzma
import pathlib
import random
import re
import shutil
import sqlite3
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tests/seal"))
import canonical as audit  # noqa: E402
from reseal import reseal  # noqa: E402

OUTCOMES = "no_reelection no_rejoin disturbed gate_failed gate_failed instrument_error instrument_error aborted".split()
REQUIREMENTS = ["failed=0", "failed<=1", "failed <= 2", "failed<50%", "censored<2", "censored=0", "n>=2", "n>2",
                "lost_writes=0", "lost_writes<9", "lasting.max<1m", "lasting.max<300ms", "reelection.min>=0.3s",
                "green.max<=60s", "failover.max<9s", "rejoin.max<1s", "lasting.p95<5s", "contested=0"]
EDITS = ["UPDATE trial SET outcome = :outcome WHERE trial_id = :trial"] * 5 + [
    "UPDATE trial SET outcome = :outcome, position = (SELECT max(position) FROM trial) WHERE trial_id = :trial",
    "UPDATE trial SET outcome = 'aborted'",
    "UPDATE write_count SET lost = 1, found = ok - 1 WHERE trial_id = :trial",
    "UPDATE write_count SET lost = NULL, found = NULL WHERE trial_id = :trial",
    "UPDATE metric SET hi_us = hi_us + 90000000 WHERE trial_id = :trial",
    "INSERT INTO metric VALUES (:trial, 'later_outage', '', '', 70000000, 71000000, 0) ON CONFLICT DO NOTHING",
    "INSERT INTO incident (study_id, trial_id, kind, n, detail) VALUES (1, :trial, :kind, 1, 'detail')",
    "INSERT INTO incident (study_id, kind, n, detail)"
    " VALUES (1, 'sealed_later', 1, 'its study record, nor 1 of its 6')",
    "INSERT INTO probe VALUES (:trial, 'shop', 'check', 'url', 1, 1000, 9, 0, 0, 0, 0) ON CONFLICT DO NOTHING",
    "INSERT INTO sign_off (study_id, name, decision, signed_utc_us, account, host, tool_version, head)"
    " VALUES (1, 'A. Person', 'rejected', 9, 'ops', 'h', '1.6.0', x'')",
    "UPDATE step SET undone_us = NULL WHERE trial_id = :trial",
    "UPDATE study SET finished_utc_us = NULL",
    "UPDATE arm SET fault = 'noop' WHERE arm_id = 1",
    "UPDATE arm SET fault = 'watched'",
    "UPDATE arm SET fault = 'logged'"]


def compare_sections(heading, sections):
    text = (ROOT / "schema/SEAL.md").read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]
    rows = re.findall(r"^\| `(\w+)` \| ([^|]*) \| ([^|]*) \|$", text, re.M)
    assert [name for name, _, _ in rows] == list(sections), heading
    for name, order, columns in rows:
        assert ("left out" in order) == (name in audit.OPTIONAL_SECTIONS), name
        assert order.startswith(sections[name][0]) or re.match("(the|as) ", order), name
        assert columns.split(", ") == sections[name][1].split() or name == "sample", name


def compare_columns():
    compare_sections("A trial", {**audit.TRIAL_SECTIONS, **audit.OPTIONAL_SECTIONS})
    compare_sections("A study", audit.STUDY_SECTIONS)
    db = sqlite3.connect(":memory:")
    db.executescript((ROOT / "schema/schema.sql").read_text())
    assert audit.real_tables(db) == audit.KNOWN_TABLES
    assert db.execute("PRAGMA user_version").fetchone() == (audit.LATEST_FORMAT,)


def verdict_of_script(path):
    """Returns the name of the verdict of the only drill, and whether every requirement was judged."""
    db = sqlite3.connect(path)
    ticket, = db.execute("SELECT coalesce(last_sign_off, head) FROM study_seal").fetchone()
    db.close()
    code, lines = audit.check(path, [ticket])
    assert code == audit.VERIFIED, (path, lines)
    said = next(line[12:].split(":")[0] for line in lines if line.startswith("verdict"))
    name, = (name for name, (words, _) in audit.VERDICTS.items() if words == said)
    return name, not any(line.startswith("not judged") for line in lines)


def compare_verdicts(*files):
    """Returns the verdicts that occurred."""
    paths = [unpacked(file, n) for n, file in enumerate(files)]
    listed = subprocess.check_output(["rejoin", "list", "--format", "csv", *paths], text=True)
    wanted = {row["file"]: row["verdict"] for row in csv.DictReader(listed.splitlines())}
    rank = list(audit.VERDICTS).index
    for path in paths:
        name, is_judged = verdict_of_script(path)
        if is_judged:
            assert name == wanted[path], (path, name, wanted[path])
        else:  # What the script does not judge can make the verdict worse, or let an undecided drill pass.
            assert rank(name) <= rank("undecided"), (path, name)
            assert name == "undecided" or rank(wanted[path]) <= rank(name), (path, name, wanted[path])
    return set(wanted.values())


def unpacked(file, n):
    path = f"{n}-{pathlib.Path(file).name.removesuffix('.xz')}"
    with (lzma.open if file.endswith(".xz") else open)(file, "rb") as source, open(path, "wb") as copy:
        shutil.copyfileobj(source, copy)
    return path


def random_drill(seed):
    rng = random.Random(seed)
    db = sqlite3.connect(shutil.copy("plain.sqlite", f"seed-{seed}.sqlite"))
    db.execute("PRAGMA synchronous = OFF")
    plan = {"schema": rng.choice([1, 3, 4, 4]), "probe": {"usable": True},
            "study": {"require": rng.sample(REQUIREMENTS, rng.choice([0, 0, 1, 1, 2]))}}
    db.execute("UPDATE study SET uuid = ?, plan_json = ?, rto_us = ?",
               (f"{seed:08}", json.dumps(plan), rng.choice([None, None, 400000, 60000000, 60000000])))
    db.execute("UPDATE session SET tool_version = ?", (rng.choice(["1.1.0", "1.6.0", "1.6.0"]),))
    db.execute("UPDATE cluster SET driver = ?", (rng.choice(["local", "command", "command"]),))
    for edit in rng.choices(EDITS, k=rng.choice([0, 1, 1, 2, 3])):
        db.execute(edit, {"trial": rng.randint(1, 6), "outcome": rng.choice(OUTCOMES),
                          "kind": rng.choice(["left_worse", "unplanned", "probe_failed"])})
    reseal(db)
    db.close()
    return f"seed-{seed}.sqlite"


def compare_random(n):
    subprocess.run([sys.executable, ROOT / "tests/cli/common/make-drill.py", "plain.sqlite", "--sizes", "3,4",
                    "--trials", "2", "--lost-writes", "0"], check=True)
    db = sqlite3.connect("plain.sqlite")
    db.executescript("INSERT OR IGNORE INTO metric SELECT trial_id, 'usable', origin, observer, lo_us + 300000,"
                     " hi_us + 300000, censored FROM metric WHERE metric = 'lasting'")
    db.close()
    assert compare_verdicts(*map(random_drill, range(int(n)))) == set(audit.VERDICTS)


if __name__ == "__main__":
    {"columns": compare_columns, "verdicts": compare_verdicts, "random": compare_random}[sys.argv[1]](*sys.argv[2:])
