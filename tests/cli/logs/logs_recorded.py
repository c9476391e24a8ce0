#!/usr/bin/env python3
"""logs_recorded.py RECORDING LEAST: a drill has the log of each node and what polls saw of it. Checks that `rejoin logs` finds
the same changes of master in the logs, none later than a poll saw it, and the same winners that were deposed.
Prints how long each node had no master, by its log and by polls. LEAST: how many changes there must be."""
import datetime
import json
import os
import sqlite3
import subprocess
import sys
import tempfile
import zlib

db = sqlite3.connect("file:%s?mode=ro" % sys.argv[1], uri=True)
n_outages = n_deposed = 0


def utc_us(text):
    at = datetime.datetime.strptime(text, "%Y-%m-%dT%H:%M:%S.%fZ").replace(tzinfo=datetime.timezone.utc)
    return round(at.timestamp() * 1000) * 1000


def read_logs(trial):
    with tempfile.TemporaryDirectory() as folder:
        for name, lines in db.execute(
                "SELECT name, lines FROM log_chunk JOIN node USING (node_id) WHERE trial_id = ?", (trial,)):
            with open(os.path.join(folder, name + ".log"), "wb") as file:
                file.write(zlib.decompress(lines))
        if not os.listdir(folder):  # nothing was done, and nobody wrote a line
            return {"outages": [], "lost_contact": [], "deposed": []}
        return json.loads(subprocess.run(["rejoin", "logs", "--format", "json", folder], check=True,
                                         stdout=subprocess.PIPE).stdout)


def compare_lengths(trial, outages):
    """A node shows a new state a moment after its log has it, so these need not be the same."""
    for outage in outages:
        polled = db.execute(
            "SELECT f.lo_us - l.hi_us, f.hi_us - l.lo_us FROM master_change l JOIN master_change f USING (trial_id, node_id) "
            "JOIN node n USING (node_id) WHERE trial_id = ? AND n.name = ? AND l.new_master IS NULL AND f.old_master IS NULL "
            "AND f.term = ? AND f.lo_us >= l.lo_us ORDER BY l.hi_us DESC LIMIT 1",
            (trial, outage["node"], outage["term"])).fetchone()
        if polled:
            print("trial %d, %s: %d ms by its log, %d to %d ms by polls" % (
                trial, outage["node"], outage["without_master_ms"], max(polled[0], 0) / 1e3, polled[1] / 1e3))


for trial, offset, error, deposed in db.execute(
        "SELECT trial_id, start_utc_us - base_us, anchor_error_us, deposed FROM trial "
        "WHERE outcome = 'recovered' AND start_utc_us IS NOT NULL").fetchall():
    found = read_logs(trial)
    # Whoever was stopped has no log of that time, so only the others count.
    polled = {(name, term, master): hi + offset + error for name, term, master, hi in db.execute(
        "SELECT n.name, term, new_master, max(hi_us) FROM master_change m JOIN node n USING (node_id) "
        "JOIN trial t USING (trial_id) WHERE trial_id = ? AND new_master IS NOT NULL AND node_id <> victim_node_id "
        "GROUP BY 1, 2, 3", (trial,))}
    logged = {(o["node"], o["term"], o["new_master"]): utc_us(o["found"])
              for o in found["outages"] + found["lost_contact"]}
    assert polled.keys() <= logged.keys(), (trial, polled.keys() - logged.keys())
    for change, seen_us in polled.items():
        assert logged[change] <= seen_us, (trial, change)
    assert deposed is None or deposed == len(found["deposed"]), (trial, deposed, found["deposed"])
    compare_lengths(trial, found["outages"])
    n_outages += len(polled)
    n_deposed += len(found["deposed"])
print("%d new masters and %d deposed winners agree" % (n_outages, n_deposed))
assert n_outages >= int(sys.argv[2])
