#!/usr/bin/env python3
"""The data of the study's cluster, and the nodes' own counters.

    cluster.py fill               creates the index, and loads 300,000 documents
    cluster.py write              adds 200 documents a second, until it is killed
    cluster.py count              appends the nodes' counters to the file $COUNTERS; a hook before and after each trial
    cluster.py compare FILE...    prints each trial of these recordings beside what the counters rose by
"""
import contextlib
import http.client
import itertools
import json
import os
import random
import sqlite3
import sys
import time
import urllib.request
from pathlib import Path
from typing import Any

PORTS = (9201, 9202, 9203)
N_DOCUMENTS = 300_000
WRITES_PER_S = 200
RECOVERY = "internal:index/shard/recovery/"
FAILURES = (OSError, http.client.HTTPException)

chance = random.Random(1)
WORDS = ["".join(chance.choices("abcdefghijklmnopqrstuvwxyz", k=7)) for _ in range(20_000)]


def ask(method: str, path: str, body: str = "", port: int = PORTS[0]) -> Any:
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", body.encode() or None,
                                     {"Content-Type": "application/json"}, method=method)
    with urllib.request.urlopen(request, timeout=300) as response:
        return json.load(response)


def add_documents(n: int, port: int) -> bool:
    orders = ({"price": chance.randrange(10**5), "text": " ".join(chance.choices(WORDS, k=20))} for _ in range(n))
    body = "".join('{"index": {}}\n' + json.dumps(order) + "\n" for order in orders)
    return not ask("POST", "/orders/_bulk?filter_path=errors", body, port)["errors"]


def await_nodes() -> None:
    for _ in range(300):
        with contextlib.suppress(*FAILURES):
            ask("GET", "/_cluster/health?wait_for_nodes=3&timeout=1s")
            return
        time.sleep(1)
    sys.exit("the nodes did not form a cluster")


def fill() -> None:
    await_nodes()
    ask("PUT", "/orders?wait_for_active_shards=all", json.dumps({
        "settings": {"number_of_shards": 6, "number_of_replicas": 1},
        "mappings": {"properties": {"price": {"type": "long"}, "text": {"type": "text"}}}}))
    for _ in range(N_DOCUMENTS // 5000):
        if not add_documents(5000, PORTS[0]):
            sys.exit("documents were rejected")
    ask("POST", "/orders/_refresh")
    ask("POST", "/orders/_flush")
    time.sleep(70)  # Retention leases advance every 30 s. Until then, the cluster is not at rest.


def write() -> None:
    for port in itertools.cycle(PORTS):
        began = time.monotonic()
        with contextlib.suppress(*FAILURES):  # The next node takes over from one that is down.
            add_documents(WRITES_PER_S, port)
            time.sleep(max(0, began + 1 - time.monotonic()))


def count() -> None:
    """Each node counts the requests that it has received since it started. rejoin does not read these counters."""
    counters = {}
    for node in ask("GET", "/_nodes/stats/transport")["nodes"].values():
        for action, traffic in node["transport"]["actions"].items():
            if action.startswith(RECOVERY):
                for unit in "count", "total_size_in_bytes":
                    counters[f"{node['name']} {action.removeprefix(RECOVERY)} {unit}"] = traffic["requests"][unit]
    with open(os.environ["COUNTERS"], "a", encoding="utf-8") as file:
        print(json.dumps(counters), file=file)


def rise(before: dict[str, int], after: dict[str, int], victim: str, counter: str) -> int:
    """The counters of the node that was restarted begin at 0 again."""
    return sum(value - (0 if key.startswith(f"{victim} ") else before.get(key, 0))
               for key, value in after.items() if key.endswith(f" {counter}"))


def compare(paths: list[str]) -> None:
    print("                ------- recorded by rejoin -------  "
          "------------------ counted by the nodes ------------------")
    print("drill    trial  reused  copied  copied bytes  exact  "
          "reused  copied  bytes of chunks  bytes of writes  between")
    for path in map(Path, paths):
        readings = [json.loads(line) for line in path.with_suffix(".counters").read_text().splitlines()]
        with contextlib.closing(sqlite3.connect(path)) as db:
            trials = db.execute("SELECT victim, shards_reused, shards_copied, copied_bytes, exact "
                                "FROM v_trial JOIN v_amount USING (trial_id) ORDER BY trial_id").fetchall()
        for i, (victim, reused, copied, n_bytes, exact) in enumerate(trials):
            before, after, *later = readings[2 * i:2 * i + 3]
            # Every recovery from another node ends with finalize. One that sends files also has clean_files.
            n_all, n_copied, chunks, writes = (rise(before, after, victim, counter) for counter in (
                "finalize count", "clean_files count", "file_chunk total_size_in_bytes",
                "translog_ops total_size_in_bytes"))
            between = rise(after, later[0], "", "finalize count") if later else "-"
            print(f"{path.stem:8} {i + 1:5} {reused!s:>7} {copied!s:>7} {n_bytes!s:>13} {exact!s:>6} "
                  f"{n_all - n_copied:7} {n_copied:7} {chunks:16} {writes:16} {between:>8}")


if sys.argv[1] == "compare":
    compare(sys.argv[2:])
else:
    {"fill": fill, "write": write, "count": count}[sys.argv[1]]()
