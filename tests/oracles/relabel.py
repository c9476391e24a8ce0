#!/usr/bin/env python3
"""relabel.py [--replays N] [--seed N] [--quick] BUILD: how often do reports on real trials claim what is not so?

Deals out the trials of one cluster size of data/studies/masterless as "3", "4" and "5", in the turns of a plan, so
that no difference exists. Prints the share of reports that claim one, for each layout of turns. Then adds 0.15 s to one
set-up and prints how often that is found. Exit 1 if more than 5 % are false or the power is missed, beyond chance.
"""

import argparse
import collections
import csv
import gzip
import json
import math
import os
import random
import re
import shutil
import sqlite3
import statistics
import subprocess
import sys
import tempfile
from concurrent.futures import ProcessPoolExecutor

from sentences import HERE, MS, S, Drill, Recordings, sizes

PUBLISHED = os.path.join(HERE, "../../data/studies/masterless/published")
ORIGINS = {"lasting": "fault_issued", "rejoin": "start_issued"}
START = 3  # trials that the start of a cluster takes
LATE_S = 0.15
CLAIM = re.compile("longer with|a different time with")

# Turns, trials in each, and where a turn comes from: on from the one before it, or from any start of a cluster.
LAYOUTS = [(2, 5, "series"), (2, 5, "starts"), (2, 3, "series"), (1, 10, "series"), (10, 1, "series"), (6, 2, "series"),
           (10, 2, "series"), (10, 2, "starts"), (6, 5, "series"), (2, 30, "series")]
QUICK = [(2, 5, "starts"), (10, 2, "series")]
# Set-ups, turns of two, and the share of replays that must find LATE_S.
POWERS = [(("3", "5"), 10, 0.75), (("3", "4", "5"), 10, 0.7), (("3", "4", "5"), 11, 0.78)]


def read_view(name):
    with gzip.open(os.path.join(PUBLISHED, name + ".csv.gz"), "rt", newline="") as f:
        yield from (row for row in csv.DictReader(f) if row["study"] == "masterless")


def real_trials():
    """Returns the 900 counted trials in their order: size, sitting, turn, and the two times."""
    trials = {row["trial_id"]: dict(size=row["master_eligible"], sitting=row["study_uuid"], turn=row["block"])
              for row in read_view("v_trial") if row["warmup"] == "0"}
    for row in read_view("v_metric"):
        if row["trial_id"] in trials and ORIGINS.get(row["metric"]) == row["origin"] and not row["observer"]:
            trials[row["trial_id"]][row["metric"]] = float(row["value_s"])
    assert len(trials) == 900, len(trials)
    return [trials[key] for key in sorted(trials, key=int)]


def without_sizes(trials):
    """Gives each size the distribution of all trials, and keeps the order, so that they make one series."""
    alike = [dict(trial) for trial in trials]
    for metric in ORIGINS:
        everyone = sorted(trial[metric] for trial in trials)
        for size in "345":
            for rank, trial in enumerate(sorted((t for t in alike if t["size"] == size), key=lambda t: t[metric])):
                trial[metric] = everyone[3 * rank + 1]
    return alike


def deal(rng, trials, names, n_turns, each, source):
    """Returns (name, round, trials) for each turn of one recording."""
    turns, at, running = [], rng.randrange(len(trials)), None
    for number in range(1, n_turns + 1):
        for name in rng.sample(names, len(names)):
            if source == "starts":
                at = 30 * rng.randrange(len(trials) // 30)
            elif name != running:
                at += START
            turns.append((name, number, [trials[(at + i) % len(trials)] for i in range(each)]))
            at, running = at + each, name
    return turns


def write(path, turns, late_s):
    db = sqlite3.connect(path, isolation_level=None)
    db.executescript("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; BEGIN")
    names = sorted({name for name, _, _ in turns})
    drill = Drill(db, random.Random(1), sizes(*names))
    study = drill.study(0)
    arms, position = dict(zip(names, drill.arms(study))), 0
    for name, number, trials in turns:
        arm, (cluster, nodes) = arms[name]
        for times in trials:
            position += 1
            base = (1000 + 25 * position) * S
            trial = drill.add("trial", study_id=study, session_id=drill.session, arm_id=arm, cluster_id=cluster,
                              position=position, block=number, warmup=0, base_us=base, end_us=base + 20 * S,
                              outcome="recovered", victim_node_id=nodes[0][0], old_master_node_id=nodes[0][0],
                              term_before=5, term_after=6, masters=1)
            late = late_s if name == "5" else 0
            drill.metric(trial, "lasting", ORIGINS["lasting"], int((times["lasting"] + late) * S), 20 * MS)
            drill.metric(trial, "rejoin", ORIGINS["rejoin"], int(times["rejoin"] * S), 100 * MS)
    db.execute("COMMIT")
    db.close()


def replay(job):
    """Returns the JSON of the summary and of compare for these turns."""
    recordings, turns, late_s = job
    path = os.path.join(recordings.folder, "%d.sqlite" % os.getpid())
    shutil.copy(recordings.empty, path)
    write(path, turns, late_s)
    return [json.loads(subprocess.run([recordings.build + "/rejoin-report", verb, path, "--format", "json"],
                                      stdout=subprocess.PIPE, check=True).stdout) for verb in ("summary", "compare")]


def claims(job):
    summary, compare = replay(job)
    found = {c["metric"]: any(pair["verdict"] == "shown" for pair in c["pairs"]) for c in compare["comparisons"]}
    found["summary"] = any(CLAIM.search(finding["text"]) for finding in summary["findings"])
    assert found["summary"] == (found["lasting"] or found["rejoin"]), "summary and compare disagree"
    found["apart"] = any("do not overlap" in finding["text"] for finding in summary["findings"])
    return found


def finds(job):
    difference = replay(job)[0]["answer"]["set_ups"][-1]["differences"]["lasting"]
    return difference["verdict"] == "shown" and difference["shift"] > 0


def chance(share, n):
    """By how much a count of n may miss its true share: 2.5 standard deviations."""
    return 2.5 * math.sqrt(share * (1 - share) / n)


def check_claims(pool, recordings, rng, trials, layouts, n):
    of_size = [[trial for trial in trials if trial["size"] == size] for size in "345"]
    holds = True
    print("No difference exists. Share of %d reports that claim one:" % n)
    print("turns x trials  from    summary  compare, lasting  compare, rejoin  says that trials do not overlap")
    for n_turns, each, source in layouts:
        jobs = [(recordings, deal(rng, of_size[i % 3], "345", n_turns, each, source), 0) for i in range(n)]
        count = collections.Counter(key for found in pool.map(claims, jobs) for key in found if found[key])
        shares = [100 * count[key] / n for key in ("summary", "lasting", "rejoin", "apart")]
        print("%5d x %-6d  %-6s  %5.1f %%  %14.1f %%  %13.1f %%  %29.1f %%" % (n_turns, each, source, *shares),
              flush=True)
        holds &= (count["summary"] + count["apart"]) / n <= 0.05 + chance(0.05, n)
    return holds


def check_power(pool, recordings, rng, trials, powers, n):
    series, holds = without_sizes(trials), True
    for names, n_turns, least in powers:
        jobs = [(recordings, deal(rng, series, names, n_turns, 2, "series"), LATE_S) for _ in range(n)]
        share = sum(pool.map(finds, jobs)) / n
        print("%d set-ups, %d turns of two: %.0f %% of the reports find that 5 takes %.2f s longer than 3"
              % (len(names), n_turns, 100 * share, LATE_S), flush=True)
        holds &= share >= least - chance(least, n)
    return holds


def check_medians(recordings, trials):
    """The interval of a median in one sitting should hold the median of all five."""
    missed = []
    for sitting in sorted({trial["sitting"] for trial in trials}):
        turns = [(t["size"], int(t["turn"]), [t]) for t in trials if t["sitting"] == sitting]
        for row in replay((recordings, turns, 0))[0]["rows"]:
            if row["metric"] in ORIGINS:
                size = str(row["factors"]["master_eligible"])
                median = statistics.median(t[row["metric"]] for t in trials if t["size"] == size)
                missed.append(not row["p50_ci_lo"] <= median <= row["p50_ci_hi"])
    print("%d of %d intervals of a sitting's median miss the median of all five" % (sum(missed), len(missed)))
    return sum(missed) / len(missed) <= 0.05 + chance(0.05, len(missed))


def main():
    p = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    p.add_argument("build")
    p.add_argument("--replays", type=int, default=300, help="of each layout")
    p.add_argument("--seed", type=int, default=1)
    p.add_argument("--quick", action="store_true", help="only the old and the new default layout")
    args = p.parse_args()
    rng, trials = random.Random(args.seed), real_trials()
    with tempfile.TemporaryDirectory(prefix="rejoin-relabel-") as folder, ProcessPoolExecutor(2) as pool:
        recordings = Recordings(args.build, folder)
        holds = [check_claims(pool, recordings, rng, trials, QUICK if args.quick else LAYOUTS, args.replays),
                 check_power(pool, recordings, rng, trials, POWERS[:1] if args.quick else POWERS, args.replays),
                 check_medians(recordings, trials)]
    print("%d passed, %d failed, 0 skipped" % (holds.count(True), holds.count(False)))
    return int(not all(holds))


if __name__ == "__main__":
    sys.exit(main())
