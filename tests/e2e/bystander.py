"""usage: bystander.py URL

Polls the cluster's health and writes to the index logs until it is killed, independently of rejoin. The file polls.csv
gets a row for each response, and the file acknowledged gets the id of each acknowledged document.
"""
import contextlib
import itertools
import json
import sys
import threading
import time
import urllib.request

FIELDS = ("status", "number_of_nodes", "initializing_shards", "relocating_shards", "delayed_unassigned_shards")


def ask(path, body=None):
    request = urllib.request.Request(sys.argv[1] + path, body, {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=60) as response:
        return json.load(response)


def write_documents():
    with open("acknowledged", "w", buffering=1) as file:
        for number in itertools.count():
            with contextlib.suppress(OSError):
                print(ask(f"/logs/_doc/bystander-{number}", b"{}")["_id"], file=file)
            time.sleep(0.5)


def poll_health():
    with open("polls.csv", "w", buffering=1) as file:
        while True:
            sent = time.time()
            with contextlib.suppress(OSError):
                health = ask("/_cluster/health")
                print(sent, time.time(), *(health[field] for field in FIELDS), sep=",", file=file)
            time.sleep(0.1)


threading.Thread(target=write_documents, daemon=True).start()
poll_health()
