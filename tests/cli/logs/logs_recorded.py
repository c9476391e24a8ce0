#!/usr/bin/env python3
"""A drill records the log of each node, and what polls saw. Checks `rejoin logs` against these polls.

From all logs of a trial, it must find the changes of master that the polls saw, none later than they did, and the same
deposed winners. From all logs, and from each alone, no lower bound may exceed the polled time, no upper bound may fall
short of it, and an exact time must be the one that polls saw on that node."""
import argparse
import datetime
import json
import os
import sqlite3
import subprocess
import sys
import tempfile
import zlib

# A node writes its line first, and shows the state a moment later. On a busy machine, that moment can be long.
SLACK_MS = 1000
# Logs lack the time before the first failed check, the pauses between checks, and the time of the probe's own change.
FOUND_SHARE = 0.7


def utc_ms(text):
    at = datetime.datetime.strptime(text, "%Y-%m-%dT%H:%M:%S.%fZ").replace(tzinfo=datetime.timezone.utc)
    return round(at.timestamp() * 1000)


def ask(path):
    return json.loads(subprocess.run(["rejoin", "logs", "--timezone=UTC", "--format=json", path], check=True,
                                     stdout=subprocess.PIPE).stdout)


class Trial:
    """What polls saw in a trial, in milliseconds. Instants are UTC."""

    def __init__(self, db, row):
        self.db, self.row, self.id = db, row, row["trial_id"]
        self.offset_us = row["start_utc_us"] - row["base_us"]
        self.metrics = {name: (lo / 1e3, float("inf") if hi is None else hi / 1e3) for name, lo, hi in self.query(
            "SELECT metric, lo_us, hi_us FROM metric WHERE trial_id = ? AND origin = 'fault_issued'")}
        self.changes = self.query(
            "SELECT name, lo_us, hi_us, old_master, new_master, term, node_id FROM master_change "
            "JOIN node USING (node_id) WHERE trial_id = ? ORDER BY hi_us")
        self.fault_us = self.query("SELECT min(issued_us) FROM step WHERE trial_id = ?")[0][0]

    def query(self, sql):
        return self.db.execute(sql, (self.id,)).fetchall()

    def write_logs(self, folder):
        """Returns the path of each node's log."""
        paths = {}
        for name, lines in self.query("SELECT name, lines FROM log_chunk JOIN node USING (node_id) WHERE trial_id = ?"):
            text = zlib.decompress(lines)
            if text.strip():
                paths[name] = os.path.join(folder, name + ".log")
                with open(paths[name], "wb") as file:
                    file.write(text)
        return paths

    def without_master_ms(self):
        """Returns bounds of the time from the first survivor that lost the master to the last that found one."""
        if not {"detection", "reelection", "lasting"} <= self.metrics.keys():
            return 0, self.disturbed_ms()
        return (self.metrics["reelection"][0] - self.metrics["detection"][1],
                self.metrics["lasting"][1] - self.metrics["detection"][0])

    def disturbed_ms(self):
        """Returns the time from the fault to the last change of master on any node."""
        return max([(change["hi_us"] - self.fault_us) / 1e3 for change in self.changes], default=0)

    def not_working_ms(self):
        """Returns the most that the cluster did not work; None if no probe has measured it."""
        if "usable" not in self.metrics:
            return None
        return max(self.metrics["usable"][1], self.metrics.get("lasting", (0, 0))[1])

    def own_time_ms(self, outage):
        """Returns bounds of the time in which polls saw this node without a master, or None."""
        lost = None
        for change in self.changes:
            if change["name"] != outage["node"]:
                continue
            if lost and change["new_master"] and change["term"] == outage["term"]:
                return (change["lo_us"] - lost["hi_us"]) / 1e3, (change["hi_us"] - lost["lo_us"]) / 1e3
            lost = None if change["new_master"] else change
        return None

    def is_later(self, election):
        """The metrics end when the cluster has recovered. Another election may follow, when the node comes back."""
        if election["old_term"] is None or self.row["term_after"] is None:
            return False
        return election["old_term"] >= self.row["term_after"] > self.row["term_before"]


def check_changes(trial, found):
    """Yields what all logs together miss."""
    logged = {(outage["node"], outage["term"], outage["new_master"]): utc_ms(outage["found"])
              for outage in found["outages"] + found["lost_contact"]}
    for change in survivors_new_masters(trial):
        key = (change["name"], change["term"], change["new_master"])
        seen_us = change["hi_us"] + trial.offset_us + trial.row["anchor_error_us"]
        if key not in logged:
            yield "%s found no master in term %d, but polls saw %s" % key
        elif logged[key] * 1000 > seen_us:
            yield "%s found its master of term %d, %s, later than polls saw it" % key
    # The recording counts from the fault until the new master's term. Another election may follow when the node is back.
    first, last = trial.row["term_before"] or 0, trial.row["term_after"] or float("inf")
    n_deposed = sum(first < winner["term"] < last for winner in found["deposed"])
    if trial.row["deposed"] not in (None, n_deposed):
        yield "%d deposed winners, but the recording has %d" % (n_deposed, trial.row["deposed"])


def survivors_new_masters(trial):
    """Whoever was stopped has no log of that time, so only the others count. An election before the fault may
    have begun before the trial's logs do."""
    victims = {row[0] for row in trial.query("SELECT node_id FROM step WHERE trial_id = ? AND role = 'ends'")}
    victims.add(trial.row["victim_node_id"])
    return [change for change in trial.changes
            if change["new_master"] and change["node_id"] not in victims and change["hi_us"] > (trial.fault_us or 0)]


def check_bounds(trial, found):
    """Yields what is claimed and not true."""
    least_ms, most_ms = trial.without_master_ms()
    not_working_ms = trial.not_working_ms()
    for election in found["elections"] + found["open"]:
        if trial.is_later(election):
            continue
        claim = election.get("without_master_ms", election.get("at_least_ms"))
        if claim > most_ms + SLACK_MS:
            yield "no master for %d ms, but polls saw %d ms at most" % (claim, most_ms)
        if election.get("at_most_ms") is not None and election["at_most_ms"] < least_ms - SLACK_MS:
            yield "no master for %d ms at most, but polls saw %d ms" % (election["at_most_ms"], least_ms)
    for stall in [e for e in found["elections"] + found["open"] if not trial.is_later(e)] + found["stalls"]:
        if not_working_ms is not None and stall["not_working_at_least_ms"] > not_working_ms + SLACK_MS:
            yield "not working for %d ms, but the probe took %d ms" % (stall["not_working_at_least_ms"], not_working_ms)
    for outage in found["outages"]:
        polled = trial.own_time_ms(outage)
        if not polled:
            continue
        # A node that comes back has to connect to the others before it shows the state. Its time is a lower bound.
        shortest_ms = polled[0] - SLACK_MS if outage["cluster_wide"] else 0
        if not shortest_ms <= outage["without_master_ms"] <= polled[1] + SLACK_MS:
            yield "%s had no master for %d ms, but polls saw %d to %d ms" % (
                outage["node"], outage["without_master_ms"], *polled)


def check_share(trial, found):
    """A lower bound of nothing is true, too. If the master fell silent, all logs must show most of the time."""
    silent = [election for election in found["elections"] if election["cause"] == "checks" and not election["detail"]]
    if len(silent) != 1 or "usable" not in trial.metrics:
        return
    claim, usable_ms = silent[0]["not_working_at_least_ms"], trial.metrics["usable"][0]
    if claim < FOUND_SHARE * usable_ms - 5 * SLACK_MS:
        yield "not working for only %d ms, but the probe took %d ms" % (claim, usable_ms)


def write_parts(path):
    """People paste parts of logs. Yields the name and path of those that end or begin within an outage."""
    with open(path, "rb") as file:
        lines = file.readlines()
    changes = [i for i, line in enumerate(lines) if b"ApplierService" in line and b" node changed {" in line]
    if not changes:
        return
    for name, part in (("beginning", lines[:changes[-1]]), ("end", lines[changes[0] + 1:])):
        if any(b"][o.e." in line or b"][o.o." in line for line in part):
            with open(path + ".part", "wb") as file:
                file.writelines(part)
            yield name, path + ".part"


def check_trial(trial, counts, with_parts):
    """Yields what is wrong, and from which logs."""
    with tempfile.TemporaryDirectory() as folder:
        paths = trial.write_logs(folder)
        if not paths:  # Nobody wrote a line.
            return
        found = ask(folder)
        faults = list(check_bounds(trial, found)) + list(check_share(trial, found))
        if trial.row["outcome"] == "recovered":
            faults += check_changes(trial, found)
            counts["new masters"] += len(survivors_new_masters(trial))
            counts["deposed winners"] += len(found["deposed"])
        counts["trials"] += 1
        yield from ("all logs: " + fault for fault in faults)
        for name, path in paths.items():
            counts["single logs"] += 1
            yield from ("log of %s: %s" % (name, fault) for fault in check_bounds(trial, ask(path)))
            for part, part_path in write_parts(path) if with_parts else ():
                counts["parts"] += 1
                faults = check_bounds(trial, ask(part_path))
                yield from ("%s of the log of %s: %s" % (part, name, fault) for fault in faults)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("recording")
    parser.add_argument("least", type=int, help="how many new masters the polls must have seen, on all nodes together")
    parser.add_argument("--trials", type=int, default=-1, help="check only the first trials")
    parser.add_argument("--parts", action="store_true", help="also check the beginning and the end of each log")
    args = parser.parse_args()
    db = sqlite3.connect("file:%s?mode=ro" % args.recording, uri=True)
    db.row_factory = sqlite3.Row
    counts = dict.fromkeys(("trials", "single logs", "parts", "new masters", "deposed winners", "wrong"), 0)
    for row in db.execute("SELECT * FROM trial WHERE start_utc_us IS NOT NULL AND outcome IN "
                          "('recovered', 'no_reelection') AND trial_id IN (SELECT trial_id FROM log_chunk) "
                          "ORDER BY trial_id LIMIT ?", (args.trials,)).fetchall():
        for fault in check_trial(Trial(db, row), counts, args.parts):
            print("trial %d, %s" % (row["trial_id"], fault))
            counts["wrong"] += 1
    print("%s: %s" % (os.path.basename(args.recording), ", ".join("%d %s" % (n, what) for what, n in counts.items())))
    return 1 if counts["wrong"] or counts["new masters"] < args.least else 0


sys.exit(main())
