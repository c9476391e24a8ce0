#!/usr/bin/env python3
"""variants.py [--replays N] [--seed N] BUILD: how often does a study of one's own cluster claim an effect?

Deals out the real trials of each size in data/studies/masterless as drills of three trials, in their true order in
time, so that the drills have the machine's drift. Each drill gets one of two values of a setting. Exit 1 if a layout
claims an effect too often, or finds a real one too seldom. The limits allow for chance in 1,000 replays.
"""

import argparse
import collections
import json
import os
import random
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
from concurrent.futures import ProcessPoolExecutor

from relabel import ORIGINS, real_trials
from sentences import MS, S, Drill, Recordings, sizes

TRIALS_PER_DRILL = 3
WINNER = re.compile("shorter|longer|faster|slower")

# order has the variant of each drill, or None for six rounds in random order. B's times are multiplied by factor.
Layout = collections.namedtuple("Layout", "title order factor least most")
LAYOUTS = [
    Layout("six rounds in random order", None, 1, 0, 0.07),
    Layout("six rounds in a fixed order", "AB" * 6, 1, 0, 0.07),
    Layout("one drill against another", "AB", 1, 0, 0),
    Layout("six against the next six", "A" * 6 + "B" * 6, 1, 0, 0),
    Layout("six rounds, times doubled", None, 2, 0.9, 1),
]


def add_drill(db, day, variant, trials, factor):
    drill = Drill(db, random.Random(day), sizes("3"))
    study = drill.study(day)
    (arm, (cluster, nodes)), = drill.arms(study)
    drill.add("effective_setting", cluster_id=cluster, node_id=nodes[0][0], name="cluster.publish.timeout",
              value={"A": "30s", "B": "31s"}[variant], source="node")
    for position, times in enumerate(trials, 1):
        base = (1000 + 25 * position) * S
        trial = drill.add("trial", study_id=study, session_id=drill.session, arm_id=arm, cluster_id=cluster,
                          position=position, block=position, warmup=0, base_us=base, end_us=base + 20 * S,
                          outcome="recovered", term_before=5, term_after=6, masters=1)
        for metric, origin in ORIGINS.items():
            drill.metric(trial, metric, origin, int(factor * times[metric] * S), 20 * MS)


def claims_effect(job):
    recordings, layout, order, trials = job
    path = shutil.copy(recordings.empty, f"{recordings.folder}/{os.getpid()}.sqlite")
    db = sqlite3.connect(path, isolation_level=None)
    db.executescript("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; BEGIN")
    for day, variant in enumerate(order):
        own = trials[day * TRIALS_PER_DRILL:(day + 1) * TRIALS_PER_DRILL]
        add_drill(db, day, variant, own, layout.factor if variant == "B" else 1)
    db.execute("UPDATE study SET name = 'shop'")
    db.execute("COMMIT")
    db.close()
    command = [recordings.build + "/rejoin", "summary", path, "--format", "json"]
    answer = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout)["answer"]
    _, second = answer["set_ups"]
    shown = [metric for metric, difference in second["differences"].items() if difference["verdict"] == "shown"]
    assert bool(WINNER.search(answer["advice"])) == ("lasting" in shown), answer
    if layout.factor > 1:
        return "shorter with cluster.publish.timeout 30s" in answer["advice"]
    # Drills that did not alternate may show no effect on any time.
    return "lasting" in shown if layout.most else bool(shown)


def deal(rng, layout, series):
    order = layout.order or [variant for _ in range(6) for variant in rng.sample("AB", 2)]
    n = len(order) * TRIALS_PER_DRILL
    first = rng.randrange(len(series) - n + 1)
    return order, series[first:first + n]


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("build")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--replays", type=int, default=1000)
    args = parser.parse_args()
    trials = real_trials()
    series = [[trial for trial in trials if trial["size"] == size] for size in "345"]
    rng, is_right = random.Random(args.seed), True
    with tempfile.TemporaryDirectory(prefix="rejoin-variants-") as folder, ProcessPoolExecutor(2) as pool:
        recordings = Recordings(args.build, folder)
        for layout in LAYOUTS:
            jobs = [(recordings, layout, *deal(rng, layout, series[i % 3])) for i in range(args.replays)]
            share = sum(pool.map(claims_effect, jobs, chunksize=20)) / args.replays
            print(f"{layout.title:30} an effect in {share:6.1%}; allowed: {layout.least:.0%} to {layout.most:.0%}",
                  flush=True)
            is_right &= layout.least <= share <= layout.most
    return 0 if is_right else 1


if __name__ == "__main__":
    sys.exit(main())
