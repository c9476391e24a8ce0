#!/usr/bin/env python3
"""load.py indexing|starved COMMAND...: runs COMMAND while the servers of `hosts` are overloaded.

indexing  the three servers share one core, and six clients send bulk requests as fast as they are answered
starved   the same, and eight endless loops run on that core, too

At the end, it prints how many documents were indexed, and how much processor time each server got.
"""
import http.client
import json
import os
import random
import signal
import subprocess
import sys
import threading
import time
from pathlib import Path

HOSTS = ["127.99.7.11", "127.99.7.12", "127.99.7.13"]
CLIENTS_PER_HOST = 2
N_LOOPS = {"indexing": 0, "starved": 8}
BULK_DOCUMENTS = 200
# The same documents are written again and again, so the index does not grow, and neither do its recoveries.
N_BULKS = 50
INDEX = {"settings": {"number_of_shards": 3, "number_of_replicas": 1}, "mappings": {"properties": {
    "message": {"type": "text"}}}}


def request(host: str, method: str, path: str, body: bytes = b"", timeout_s: float = 30) -> bytes:
    connection = http.client.HTTPConnection(host, 9200, timeout=timeout_s)
    try:
        connection.request(method, path, body, {"Content-Type": "application/json"})
        response = connection.getresponse()
        answer = response.read()
        if response.status != 200:
            raise http.client.HTTPException(f"{method} {path}: {response.status} {answer[:300]!r}")
        return answer
    finally:
        connection.close()


def make_bulk(number: int) -> bytes:
    words = [f"word{i}" for i in range(5000)]
    lines = []
    for i in range(BULK_DOCUMENTS):
        lines.append(json.dumps({"index": {"_id": f"{number}-{i}"}}))
        lines.append(json.dumps({"message": " ".join(random.choices(words, k=50))}))
    return "\n".join(lines).encode() + b"\n"


def send_bulks(host: str, bulks: list[bytes], indexed: list[int], done: threading.Event) -> None:
    while not done.is_set():
        try:
            answer = request(host, "POST", "/load/_bulk?filter_path=items.*.status", random.choice(bulks))
            indexed.append(answer.count(b'"status":20'))
        except (OSError, http.client.HTTPException):
            done.wait(0.2)  # The node is cut off, or rejects the request.


def start_loop(core: int) -> int:
    """Returns the pid of a process that spins until this one has ended."""
    parent = os.getpid()
    if pid := os.fork():
        return pid
    os.setsid()  # Linux may share a core between sessions, and each server has one of its own.
    os.sched_setaffinity(0, {core})
    while os.getppid() == parent:
        pass
    os._exit(0)


def pin(pids: list[str], cores: set[int]) -> None:
    for pid in pids:
        subprocess.run(["taskset", "-acp", ",".join(map(str, cores)), pid], stdout=subprocess.DEVNULL, check=False)


def used_s(pids: list[str]) -> float:
    fields = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split() for pid in pids]
    return sum(int(one[11]) + int(one[12]) for one in fields) / os.sysconf("SC_CLK_TCK")


def main(kind: str, command: list[str]) -> int:
    pids = subprocess.check_output([Path(__file__).with_name("hosts"), "pids"], text=True).split()
    cores = os.sched_getaffinity(0)
    bulks = [make_bulk(number) for number in range(N_BULKS)]
    indexed: list[int] = []
    done = threading.Event()

    request(HOSTS[0], "DELETE", "/load?ignore_unavailable=true")
    request(HOSTS[0], "PUT", "/load?wait_for_active_shards=all", json.dumps(INDEX).encode(), 60)
    signal.signal(signal.SIGINT, lambda *_: None)  # COMMAND gets ^C too, and needs time to end.
    pin(pids, {max(cores)})
    loops = [start_loop(max(cores)) for _ in range(N_LOOPS[kind])]
    for host in HOSTS * CLIENTS_PER_HOST:
        threading.Thread(target=send_bulks, args=(host, bulks, indexed, done), daemon=True).start()
    began_s, used_before_s = time.monotonic(), used_s(pids)

    status = subprocess.run(command, check=False).returncode

    done.set()
    for pid in loops:
        os.kill(pid, signal.SIGKILL)
    pin(pids, cores)
    took_s = time.monotonic() - began_s
    print(f"load: {took_s:.0f} s, {sum(indexed) / took_s:.0f} documents a second, "
          f"{(used_s(pids) - used_before_s) / len(pids) / took_s:.0%} of a core for each server", flush=True)
    request(HOSTS[0], "DELETE", "/load", timeout_s=60)
    return status


if __name__ == "__main__":
    if len(sys.argv) < 3 or sys.argv[1] not in N_LOOPS:
        sys.exit(__doc__)
    sys.exit(main(sys.argv[1], sys.argv[2:]))
