"""witness.py URL COMMAND...: updates the cluster state through one node for as long as the command runs.

It prints when each accepted update was sent and acknowledged, in seconds of the monotonic clock, and exits as the
command did. It shares no code with rejoin, and knows nothing of masters.
"""
import json
import subprocess
import sys
import time
import urllib.request

PAUSE_S = 0.1
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def update(url, value):
    body = json.dumps({"persistent": {"cluster.metadata.witness": value}}).encode()
    request = urllib.request.Request(f"{url}/_cluster/settings?timeout=0s&master_timeout=5m", body,
                                     {"Content-Type": "application/json"}, method="PUT")
    try:
        with opener.open(request, timeout=300):
            return True
    except OSError:
        return False


def main(url, *command):
    accepted = []
    with subprocess.Popen(command, stdout=sys.stderr) as process:
        while process.poll() is None:
            sent = time.monotonic()
            if update(url, str(sent)):
                accepted.append((sent, time.monotonic()))
            time.sleep(PAUSE_S)
    update(url, None)
    json.dump(accepted, sys.stdout)
    return process.returncode


sys.exit(main(*sys.argv[1:]))
