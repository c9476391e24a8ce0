#!/usr/bin/env python3
"""Compares 'rejoin capacity' with a server's own allocator on random clusters. Exits with 1 if a goal is missed.

Allocator.java or OpenSearchAllocator.java balances each cluster of layouts.py, and then removes each data node in
turn. rejoin sees the balanced cluster through a fake endpoint. The allocator's placements vary between runs, so use
--keep to compare two builds.
"""
import argparse
import collections
import functools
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
COUNTS = {"missed": "stuck losses that rejoin accepted",
          "unwarned": "stuck losses that rejoin accepted without a word on the small margin",
          "needless": "losses that ended green below the low watermark, but got a warning",
          "inexact": f"accepted green losses whose fullest disk was off by over {MAX_ERROR_POINTS} points",
          "above": "accepted green losses that ended above the low watermark",
          "confirmed": "losses with the result no_room that got stuck",
          "refuted": "losses with the result no_node that ended green",
          "unknown": "losses with the result unknown",
          "changed": "losses whose row was changed by rules that are far from binding"}

# A family of layouts has a share of --layouts. Its goals name what is counted, with the highest percentage that passes.
Family = collections.namedtuple("Family", "name generate share goals")
RULE_GOALS = {"missed": 0.5, "refuted": 2, "unknown": None, "changed": 0}
ELASTICSEARCH = [
    Family("plain", layouts.generate, 1,
           {"missed": 0.5, "needless": 2, "inexact": 5, "above": None, "confirmed": None}),
    Family("rules", layouts.generate_with_rules, 0.5, RULE_GOALS)]
OPENSEARCH = [
    Family("plain", functools.partial(layouts.generate, has_tiers=False), 1,
           {"missed": 0.5, "needless": 2, "inexact": None, "above": None, "confirmed": None}),
    Family("rules", functools.partial(layouts.generate_with_rules, has_tiers=False), 0.5, RULE_GOALS),
    Family("daily", layouts.generate_daily, 0.5,
           {"missed": None, "unwarned": 0.5, "needless": None, "inexact": None, "above": None, "confirmed": None})]


def is_opensearch(dist):
    return dist.name.startswith("opensearch")


def allocate(args, family):
    """Returns the layouts, each with its placement and the outcome of every loss."""
    kept = args.keep and args.keep / f"{args.dist.name}-{family.name}.json"
    if kept and kept.exists():
        text = kept.read_text(encoding="utf-8")
    else:
        seeds = range(args.seed, args.seed + round(family.share * args.layouts))
        version = {"version": args.dist.name.rpartition("-")[2]}
        source = "OpenSearchAllocator.java" if is_opensearch(args.dist) else "Allocator.java"
        text = subprocess.check_output(
            ["java", "-Xms1g", "-Xmx1g", "-XX:+UseSerialGC", "-cp",
             f"{args.dist}/lib/*:{args.dist}/modules/x-pack-core/*", HERE / source],
            input="".join(json.dumps(family.generate(seed) | version) + "\n" for seed in seeds), text=True)
        if kept:
            kept.write_text(text, encoding="utf-8")
    return [json.loads(line) for line in text.splitlines()]


def is_usable(layout):
    """The allocator removes nodes only from a green cluster."""
    return layout["losses"] and all(each["settled"] for each in [layout["start"], *layout["losses"].values()])


def estimate(build, layout):
    done = sim_layout.run(layout, [build / "rejoin", "capacity", "--format", "json"], capture_output=True, text=True)
    if done.returncode not in (0, 1, 3) or not done.stdout:
        sys.exit(f"seed {layout['seed']}: rejoin exited with {done.returncode}: {done.stderr}")
    return {row["node"]: row for row in json.loads(done.stdout)["nodes"]}


def list_affected_nodes(layout, lost):
    """Returns the other nodes in the tiers of the lost node's indices. No generated tier has a single node."""
    tiers = {layout["indices"][name].get("tier", "").split(",")[0]
             for name, shards in layout["placement"].items() if any(lost in nodes for nodes in shards)}
    return [name for name, node in layout["nodes"].items()
            if name != lost and (tiers | {"data"}) & set(node["roles"].split())]


def is_above_low(layout, node, percent):
    """Only Elasticsearch 8 and later have a headroom."""
    with_headroom = 100 * (1 - HEADROOM_GB / layout["nodes"][node]["disk"]) if layout["version"] > "8" else 0
    return percent > max(LOW_PERCENT, with_headroom)


def compare(layout, lost, row):
    """Yields each key of COUNTS that applies to this loss, and whether the loss counts there."""
    outcome, is_accepted = layout["losses"][lost], row["result"] == "fits"
    yield "unknown", row["result"] == "unknown"
    if row["result"] == "no_room":
        yield "confirmed", outcome["result"] == "stuck"
    if row["result"] == "no_node":
        yield "refuted", outcome["result"] == "green"
    if outcome["result"] == "stuck":
        yield "missed", is_accepted
        yield "unwarned", is_accepted and "can still get stuck" not in row["reason"]
        return
    disks = {node: outcome["disks"][node] for node in list_affected_nodes(layout, lost)}
    is_above = any(is_above_low(layout, node, percent) for node, percent in disks.items())
    if not is_above:
        yield "needless", not is_accepted
    if is_accepted and row["size_bytes"]:
        yield "above", is_above
        yield "inexact", abs(row["fullest_disk_percent"] - max(disks.values())) > MAX_ERROR_POINTS


def collect_cases(build, usable):
    """Returns for each key of COUNTS the losses to which it applies, and whether they count."""
    cases = collections.defaultdict(dict)
    for layout in usable:
        rows = estimate(build, layout)
        plain_rows = estimate(build, layouts.remove_rules(layout)) if layout.get("are_rules_idle") else None
        for lost in layout["losses"]:
            case = f"{lost} in seed {layout['seed']}"
            for key, counts in compare(layout, lost, rows[lost]):
                cases[key][case] = counts
            if plain_rows:
                cases["changed"][case] = rows[lost] != plain_rows[lost]
    return cases


def count_missed_goals(args, family):
    allocated = allocate(args, family)
    usable = list(filter(is_usable, allocated))
    cases, n_missed_goals = collect_cases(args.build, usable), 0
    print(f"{family.name}: {len(usable)} of {len(allocated)} layouts began green and settled")
    for key, max_percent in family.goals.items():
        if not cases[key]:
            sys.exit(f"too few layouts to count the {COUNTS[key]}")
        counted = [case for case, counts in cases[key].items() if counts]
        percent = 100 * len(counted) / len(cases[key])
        print(f"  {COUNTS[key]}: {len(counted)} of {len(cases[key])} ({percent:.1f}%)")
        if max_percent is not None and percent > max_percent:
            print(f"    FAILED: the goal is at most {max_percent}%; see {', '.join(counted[:10])}")
            n_missed_goals += 1
    return n_missed_goals


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("dist", type=Path, help="the folder elasticsearch-8.19.0 or opensearch-2.19.1")
    parser.add_argument("--seed", type=int, default=1, help="of the first layout")
    parser.add_argument("--layouts", type=int, default=400)
    parser.add_argument("--keep", type=Path, help="a folder for the allocator's results, which later runs reuse")
    args = parser.parse_args()
    families = OPENSEARCH if is_opensearch(args.dist) else ELASTICSEARCH
    return 1 if sum(count_missed_goals(args, family) for family in families) else 0


if __name__ == "__main__":
    sys.exit(main())
