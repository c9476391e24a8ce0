#!/usr/bin/env python3
"""busy.py SECONDS: keeps the healthy cluster of `lab` busy, then prints what Prometheus saw and did meanwhile.

The load is indexing, searches, new and deleted indices and new fields, paced so that the three servers together use a
quarter of a core. Exits with 1 if one of our rules fired, or if Prometheus did not evaluate them throughout.
"""
import collections
import http.client
import itertools
import json
import os
import random
import subprocess
import sys
import time
import urllib.parse
from pathlib import Path
from typing import Any

HOSTS = ["127.99.7.11", "127.99.7.12", "127.99.7.13"]
SHARE_OF_CORE = 0.25
INTERVAL_S = 15  # of the scrapes, and of our group of rules
OUR_GROUP = '{rule_group=~".*;cluster failures"}'
WORDS = [f"word{i}" for i in range(2000)]
BULK_DOCUMENTS = 100


def request(host: str, port: int, method: str, path: str, body: str = "") -> Any:
    connection = http.client.HTTPConnection(host, port, timeout=60)
    try:
        connection.request(method, path, body, {"Content-Type": "application/json"})
        response = connection.getresponse()
        answer = json.load(response)
        if response.status != 200 or answer.get("errors"):
            sys.exit(f"{method} {path}: {response.status} {str(answer)[:300]}")
        return answer
    finally:
        connection.close()


def ask_cluster(method: str, path: str, body: Any = None) -> None:
    text = body if isinstance(body, str) else json.dumps(body) if body else ""
    request(random.choice(HOSTS), 9200, method, path, text)


def ask_prometheus(query: str) -> Any:
    path = "/api/v1/query?" + urllib.parse.urlencode({"query": query})
    return request("127.0.0.1", 9090, "GET", path)["data"]["result"]


def number(query: str) -> float:
    return float(ask_prometheus(query)[0]["value"][1])


def used_s(pids: list[str]) -> float:
    fields = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids]
    return sum(int(one[11]) + int(one[12]) for one in fields) / os.sysconf("SC_CLK_TCK")


def do_round(n: int, done: collections.Counter[str]) -> None:
    """Writes to the newest index and searches all. Every 20th round begins an index and deletes the third last."""
    generation = n // 20
    index = f"/busy-{generation}"
    if n % 20 == 0:
        ask_cluster("PUT", index, {"settings": {"number_of_shards": 2, "number_of_replicas": 1}})
        done["indices created"] += 1
    if n % 20 == 0 and generation >= 3:
        ask_cluster("DELETE", f"/busy-{generation - 3}")
        done["indices deleted"] += 1
    if n % 4 == 0:
        ask_cluster("PUT", f"{index}/_mapping", {"properties": {f"field{n}": {"type": "keyword"}}})
        done["mapping changes"] += 1
    documents = [json.dumps({"message": " ".join(random.choices(WORDS, k=20))}) for _ in range(BULK_DOCUMENTS)]
    ask_cluster("POST", f"{index}/_bulk", "".join(f'{{"index": {{}}}}\n{document}\n' for document in documents))
    done["documents"] += BULK_DOCUMENTS
    for word in random.choices(WORDS, k=5):
        ask_cluster("POST", "/busy-*/_search", {"query": {"match": {"message": word}}})
        done["searches"] += 1


def delete_indices() -> None:
    for index in request(HOSTS[0], 9200, "GET", "/busy-*/_alias"):
        ask_cluster("DELETE", f"/{index}")


def keep_busy(length_s: int) -> None:
    pids = subprocess.check_output(["data/studies/failures/hosts", "pids"], text=True).split()
    done: collections.Counter[str] = collections.Counter()
    began_s, used_before_s = time.monotonic(), used_s(pids)
    for n in itertools.count():
        if time.monotonic() - began_s >= length_s:
            break
        do_round(n, done)
        while used_s(pids) - used_before_s > SHARE_OF_CORE * (time.monotonic() - began_s):
            time.sleep(0.2)
    took_s = time.monotonic() - began_s
    print(f"load for {took_s:.0f} s, {(used_s(pids) - used_before_s) / took_s:.0%} of a core:",
          ", ".join(f"{count} {what}" for what, count in done.items()))


def report(length_s: int) -> bool:
    """Prints the evidence. Returns true if it shows that our rules ran throughout and stayed quiet."""
    window = f"[{length_s}s]"
    n_due = length_s // INTERVAL_S
    n_evaluations = number(f"increase(prometheus_rule_group_iterations_total{OUR_GROUP}{window})")
    n_missed = number(f"prometheus_rule_group_iterations_missed_total{OUR_GROUP}")
    n_failed = number(f"prometheus_rule_evaluation_failures_total{OUR_GROUP}")
    print(f"our rules: {n_evaluations:.0f} evaluations of {n_due}, {n_missed:.0f} missed, {n_failed:.0f} failed")
    is_proven = n_evaluations >= n_due - 1 and n_missed == 0 and n_failed == 0

    for metric in ("jvm_uptime_seconds", "cluster_health_number_of_nodes", "change_accepted_timestamp_seconds"):
        n_samples = number(f"min(count_over_time(elasticsearch_{metric}{window}))")
        print(f"elasticsearch_{metric}: at least {n_samples:.0f} samples of {n_due} from each target")
        is_proven = is_proven and n_samples >= 0.95 * n_due
    accepted = "elasticsearch_change_accepted_timestamp_seconds"
    oldest_s = number(f"max_over_time((timestamp({accepted}) - {accepted})[{length_s}s:5s])")
    print(f"the last accepted change was at most {oldest_s:.0f} s old")
    print(f"slowest scrape of an exporter: {number(f'max(max_over_time(scrape_duration_seconds{window}))'):.1f} s")

    alerts = ask_prometheus(f"sum by (alertname, alertstate) (count_over_time(ALERTS{window}))")
    for alert in alerts:
        print(f"{alert['metric']['alertname']}: {alert['metric']['alertstate']} in {alert['value'][1]} evaluations")
    ours = [one["metric"]["alertstate"] for one in alerts if one["metric"]["alertname"].startswith("Elasticsearch")]
    print(f"of our rules, {ours.count('firing')} fired, and {ours.count('pending')} were pending")
    return is_proven and "firing" not in ours


if __name__ == "__main__":
    if len(sys.argv) != 2 or not sys.argv[1].isdigit():
        sys.exit(__doc__)
    delete_indices()  # of a sitting that was interrupted
    keep_busy(int(sys.argv[1]))
    is_quiet = report(int(sys.argv[1]))
    delete_indices()
    sys.exit(0 if is_quiet else 1)
