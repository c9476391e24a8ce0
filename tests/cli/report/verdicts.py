#!/usr/bin/env python3
"""verdicts.py [--archives N] RECORDING...: every verb gives each drill the same verdict, and merging changes none.

It merges the recordings in random groups, archives the first N files, and prints how often each verdict occurred.
"""

import collections
import csv
import io
import json
import random
import re
import subprocess
import sys
import tarfile

WORDS = {"cluster_failed": "Failed (cluster)", "node_left_down": "Failed (node left down)",
         "objective_missed": "Failed (objective)", "inconclusive": "Inconclusive", "rejected": "Rejected",
         "not_finished": "Not finished", "undecided": "Undecided", "passed": "Passed",
         "recovered": "Recovered (no objective)", "watched": "Watched", "from_logs": "From logs"}
GATE_CODES = {"cluster_failed": 1, "node_left_down": 1, "objective_missed": 1, "rejected": 1, "inconclusive": 6,
              "not_finished": 6, "undecided": 6, "passed": 0}
# How the sentence of the verdict begins, or what it contains.
SENTENCES = {"cluster_failed": "Failed: ", "node_left_down": "Failed: not every node", "objective_missed": "Failed: ",
             "inconclusive": "Inconclusive: ", "rejected": "Rejected, |No trial", "not_finished": "So far, |No trial",
             "undecided": "Undecided: ", "passed": "Passed: ", "recovered": "(All|The|Both|1) .*recovered",
             "watched": "The cluster|Nothing happened|No trial", "from_logs": r"\d+ election|No election"}


def rejoin(*args, codes=(0,)):
    done = subprocess.run(["rejoin", *args], capture_output=True, text=True, check=False)
    assert done.returncode in codes, (args, done.returncode, done.stderr)
    return done


def check_synopsis(text, verdicts, what):
    """text is what verify prints, or the README of an archive."""
    if len(verdicts) == 1:
        assert re.search(rf"^result +({SENTENCES[verdicts[0]]})", text, re.M), (what, verdicts, text)
        return
    lines = re.search(r"^verdict(.*?)^(?:result|warning|decision)", text, re.M | re.S).group(1)
    shown = re.findall(": (" + "|".join(map(re.escape, WORDS.values())) + ")", " ".join(lines.split()))
    assert shown == [WORDS[verdict] for verdict in verdicts], (what, verdicts, text)


def check_exit_code_of_gate(path, verdict):
    code = rejoin("gate", path, codes=(0, 1, 2, 6)).returncode
    if code == 2:
        assert verdict not in ("passed", "objective_missed"), path
    else:
        assert code == GATE_CODES.get(verdict, 0), (path, verdict, code)


def verdicts_of(path, archives):
    """Returns the verdicts by uuid, once all verbs have agreed."""
    studies = json.loads(rejoin("summary", path, "--format", "json").stdout)["studies"]
    verdicts = [study["verdict"] for study in studies]
    gate = json.loads(rejoin("gate", path, "--require", "n>=0", "--format", "json", codes=(0, 1, 6)).stdout)
    assert [study["drill_verdict"] for study in gate["studies"]] == verdicts, path
    metrics = rejoin("metrics", path, codes=(0, 2))
    shown = re.findall(r'^rejoin_verdict\{.*verdict="(\w+)"\} 1$', metrics.stdout, re.M)
    remaining, n_restored = iter(verdicts), metrics.stderr.count("is left out, because it is a study")
    assert all(verdict in remaining for verdict in shown) and len(shown) + n_restored == len(verdicts), path
    listed = csv.DictReader(io.StringIO(rejoin("list", path, "--format", "csv").stdout))
    assert sorted(row["verdict"] for row in listed) == sorted(verdicts), path
    check_synopsis(rejoin("verify", path, codes=(0, 1)).stdout, verdicts, f"verify {path}")
    if len(verdicts) == 1:
        check_exit_code_of_gate(path, verdicts[0])
    if archives:
        rejoin("archive", path, "-o", "verdicts.tar.gz")
        with tarfile.open("verdicts.tar.gz") as tar:
            readme = next(member for member in tar if member.name.endswith("/README.txt"))
            check_synopsis(tar.extractfile(readme).read().decode(), verdicts, f"README of {path}")
    return {study["uuid"]: study["verdict"] for study in studies}


def main():
    n_archives, paths = (int(sys.argv[2]), sys.argv[3:]) if sys.argv[1] == "--archives" else (0, sys.argv[1:])
    chance, alone, mergeable = random.Random(1), {}, []
    for i, path in enumerate(paths):
        found = verdicts_of(path, i < n_archives)
        # A copy of a drill may be in another state, and merge takes no drill that has not ended.
        if not found.keys() & alone.keys() and rejoin("verify", path, codes=(0, 1)).returncode == 0:
            mergeable.append(path)
        alone = found | alone
    assert len(mergeable) > len(paths) / 2, mergeable
    chance.shuffle(mergeable)
    n_groups = 0
    while len(mergeable) > 1:
        size = chance.randint(2, 6)
        group, mergeable, n_groups = mergeable[:size], mergeable[size:], n_groups + 1
        rejoin("merge", f"merged-{n_groups}.sqlite", *group)
        merged = verdicts_of(f"merged-{n_groups}.sqlite", n_groups <= n_archives)
        assert merged == {uuid: alone[uuid] for uuid in merged}, (group, merged)
    for verdict, n in sorted(collections.Counter(alone.values()).items()):
        print(verdict, n)


if __name__ == "__main__":
    main()
