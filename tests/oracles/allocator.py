#!/usr/bin/env python3
"""Compares 'rejoin capacity' with Elasticsearch's own allocator on random clusters. Exits with 1 if a goal is missed.

Allocator.java balances each cluster of layouts.py, and then removes each data node in turn. rejoin sees the balanced
cluster through a fake endpoint. The allocator's placements vary between runs, so use --keep to compare two builds.
"""
import argparse
import collections
import importlib
import json
import subprocess
import sys
from pathlib import Path

import layouts

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "fake"))
sim_layout = importlib.import_module("sim_layout")

LOW_PERCENT, HEADROOM_GB = 85, 200 * 2**30 / 1e9
MAX_ERROR_POINTS = 5
# What is counted, and the highest percentage that passes
COUNTS = {"missed": ("stuck losses that rejoin accepted", 0.5),
          "needless": ("losses that ended green below the low watermark, but got a warning", 2),
          "inexact": (f"accepted green losses whose fullest disk was off by over {MAX_ERROR_POINTS} points", 5),
          "above": ("accepted green losses that ended above the low watermark", None),
          "confirmed": ("losses with the result no_room that got stuck", None)}


def allocate(args):
    """Returns the layouts, each with its placement and the outcome of every loss."""
    if args.keep and args.keep.exists():
        text = args.keep.read_text(encoding="utf-8")
    else:
        seeds = range(args.seed, args.seed + args.layouts)
        text = subprocess.check_output(
            ["java", "-Xms1g", "-Xmx1g", "-XX:+UseSerialGC", "-cp",
             f"{args.dist}/lib/*:{args.dist}/modules/x-pack-core/*", HERE / "Allocator.java"],
            input="".join(json.dumps(layouts.generate(seed)) + "\n" for seed in seeds), text=True)
        if args.keep:
            args.keep.write_text(text, encoding="utf-8")
    return [json.loads(line) for line in text.splitlines()]


def is_usable(layout):
    """The allocator removes nodes only from a green cluster."""
    return layout["losses"] and all(each["settled"] for each in [layout["start"], *layout["losses"].values()])


def estimate(build, layout):
    done = sim_layout.run(layout, [build / "rejoin", "capacity", "--format", "json"], stdout=subprocess.PIPE)
    if done.returncode not in (0, 1):
        sys.exit(f"seed {layout['seed']}: rejoin exited with {done.returncode}")
    return {row["node"]: row for row in json.loads(done.stdout)["nodes"]}


def list_affected_nodes(layout, lost):
    """Returns the other nodes in the tiers of the lost node's indices. No generated tier has a single node."""
    tiers = {layout["indices"][name]["tier"].split(",")[0]
             for name, shards in layout["placement"].items() if any(lost in nodes for nodes in shards)}
    return [name for name, node in layout["nodes"].items()
            if name != lost and (tiers | {"data"}) & set(node["roles"].split())]


def is_above_low(percent, disk_gb):
    return percent > max(LOW_PERCENT, 100 * (1 - HEADROOM_GB / disk_gb))


def compare(layout, lost, row):
    """Yields each key of COUNTS that applies to this loss, and whether the loss counts there."""
    outcome, is_accepted = layout["losses"][lost], row["result"] == "fits"
    if row["result"] == "no_room":
        yield "confirmed", outcome["result"] == "stuck"
    if outcome["result"] == "stuck":
        yield "missed", is_accepted
        return
    disks = {node: outcome["disks"][node] for node in list_affected_nodes(layout, lost)}
    is_above = any(is_above_low(percent, layout["nodes"][node]["disk"]) for node, percent in disks.items())
    if not is_above:
        yield "needless", not is_accepted
    if is_accepted and row["size_bytes"]:
        yield "above", is_above
        yield "inexact", abs(row["fullest_disk_percent"] - max(disks.values())) > MAX_ERROR_POINTS


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("dist", help="an unpacked Elasticsearch 8.19")
    parser.add_argument("--seed", type=int, default=1, help="of the first layout")
    parser.add_argument("--layouts", type=int, default=400)
    parser.add_argument("--keep", type=Path, help="a file for the allocator's results, which is reused if it exists")
    args = parser.parse_args()
    allocated, cases, n_missed_goals = allocate(args), collections.defaultdict(dict), 0
    usable = list(filter(is_usable, allocated))
    for layout in usable:
        rows = estimate(args.build, layout)
        for lost in layout["losses"]:
            for key, counts in compare(layout, lost, rows[lost]):
                cases[key][f"{lost} in seed {layout['seed']}"] = counts
    print(f"{len(usable)} of {len(allocated)} layouts began green and settled")
    for key, (subject, max_percent) in COUNTS.items():
        if not cases[key]:
            sys.exit(f"too few layouts to count the {subject}")
        counted = [case for case, counts in cases[key].items() if counts]
        percent = 100 * len(counted) / len(cases[key])
        print(f"{subject}: {len(counted)} of {len(cases[key])} ({percent:.1f}%)")
        if max_percent is not None and percent > max_percent:
            print(f"    FAILED: the goal is at most {max_percent}%; see {', '.join(counted[:10])}")
            n_missed_goals += 1
    return 1 if n_missed_goals else 0


if __name__ == "__main__":
    sys.exit(main())
