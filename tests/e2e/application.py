#!/usr/bin/env python3
"""Uses a cluster until it is killed: application.py CA USER. The password is in ES_PASSWORD.

It writes through the alias logs at https://localhost:9200, rolls that over every two seconds, and deletes all but the
newest three indices. It prints each rollover and deletion that has worked."""
import base64
import http.client
import itertools
import json
import os
import ssl
import sys
import time

WRITES_PER_INDEX, WRITE_PAUSE_S, N_KEPT = 10, 0.2, 3

login = base64.b64encode(f"{sys.argv[2]}:{os.environ['ES_PASSWORD']}".encode()).decode()
tls = ssl.create_default_context(cafile=sys.argv[1])
link = http.client.HTTPSConnection("localhost", 9200, timeout=10, context=tls)


def ask(method, path, body=None):
    """Returns None after any failure, as nodes come and go."""
    try:
        link.request(method, path, body and json.dumps(body),
                     {"Authorization": f"Basic {login}", "Content-Type": "application/json"})
        response = link.getresponse()
        answer = json.loads(response.read())
    except (OSError, http.client.HTTPException):
        link.close()
        return None
    return answer if response.status < 300 else None


def roll_over():
    if ask("POST", "/logs/_rollover"):
        print("rolled over", flush=True)
    for index in sorted(ask("GET", "/_alias/logs") or [])[:-N_KEPT]:
        if ask("DELETE", f"/{index}"):
            print("deleted", flush=True)


ask("PUT", "/shop", {"settings": {"number_of_shards": 3}})
ask("PUT", "/logs-000001", {"aliases": {"logs": {"is_write_index": True}}})
for number in itertools.count(1):
    ask("POST", "/logs/_doc?require_alias=true", {"number": number})
    if number % WRITES_PER_INDEX == 0:
        roll_over()
    time.sleep(WRITE_PAUSE_S)
