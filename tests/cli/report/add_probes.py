#!/usr/bin/env python3
"""Adds searches, alerts and checks to a drill of make-drill.py, and seals it again.

    add_probes.py DB < SCRIPT

The script is Python, and calls the functions below. Times are in seconds from the trial's fault.
"""

import json
import os
import sqlite3
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "seal"))
from reseal import reseal  # noqa: E402

db = sqlite3.connect(sys.argv[1])


def us(seconds):
    return None if seconds is None else round(seconds * 1e6)


def at(trial, seconds):
    fault_us, = db.execute("SELECT min(issued_us) FROM step WHERE trial_id = ?", (trial,)).fetchone()
    return None if seconds is None else fault_us + us(seconds)


def interval(trial, name, state, n, edges, detail=None, alert=None, labels=None):
    number, = db.execute("SELECT count(*) + 1 FROM probe_interval WHERE trial_id = ? AND probe = ?",
                         (trial, name)).fetchone()
    db.execute("INSERT INTO probe_interval VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
               (trial, name, number, state, alert, labels, detail, n, *(at(trial, edge) for edge in edges)))


def probe(trial, name, *changes, first=-1, last=180, every=1, required=False):
    """It answers from first to last. A change is (time, state) or (time, state, detail); before any, all is ok."""
    if not changes or changes[0][0] > first:
        changes = ((first, "ok"), *changes)
    step = every or 1
    n = round((last - first) / step) + 1
    db.execute("INSERT INTO probe VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, 0, 310000)",
               (trial, name, name if name in ("search", "alerts") else "check", "http://localhost/" + name, required,
                us(every), at(trial, last), n, n))
    for i, (begin, state, *detail) in enumerate(changes):
        after = changes[i + 1][0] if i + 1 < len(changes) else None
        end = last if after is None else after - step
        edges = (begin - step if i else None, begin, end, after)
        interval(trial, name, state, round((end - begin) / step) + 1, edges, *detail)


def once(trial, name, *result):
    probe(trial, name, (20, *result), first=20, last=20, every=None)


def fire(trial, name, begin, end=170, **labels):
    """The alert is first listed at begin; at -1, that is the first answer."""
    text = json.dumps({"alertname": name, **labels}, sort_keys=True, separators=(",", ":"))
    edges = (None if begin == -1 else begin - 1, begin, end, end + 1)
    interval(trial, "alerts", "firing", end - begin + 1, edges, None, name, text)


def metric(trial, name, lo, hi=None):
    origin = "fault_issued" if name in ("first_alert", "usable", "lasting") else ""
    db.execute("INSERT OR REPLACE INTO metric VALUES (?, ?, ?, '', ?, ?, ?)",
               (trial, name, origin, us(lo), us(hi), 1 if hi is None else -1 if lo == 0 and hi else 0))


def outage(trial, lo, hi=None):
    """When the cluster worked again."""
    db.execute("UPDATE session SET tool_version = '1.4.0'")
    db.execute("UPDATE study SET plan_json = json_set(plan_json, '$.probe.usable', json('true'))")
    metric(trial, "usable", lo, hi)


def alerted(trial, begin, name="NodeDown"):
    probe(trial, "alerts")
    fire(trial, name, begin, instance="n1")
    metric(trial, "first_alert", begin - 1, begin)


def silent(trial):
    probe(trial, "alerts")
    metric(trial, "first_alert", 180)


def incident(trial, kind, detail):
    db.execute("INSERT INTO incident (study_id, trial_id, kind, n, detail)"
               " SELECT study_id, trial_id, ?, 1, ? FROM trial WHERE trial_id = ?", (kind, detail, trial))


exec(sys.stdin.read())
reseal(db)
