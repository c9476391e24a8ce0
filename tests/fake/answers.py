#!/usr/bin/env python3
"""answers.py CLUSTER PRODUCT: compares three nodes with what real ones have answered, and prints what differs.

It takes the nodes through their states, and asks what tests/cases/answers/requests.txt lists. CLUSTER is one of
CLUSTERS below. A fake runs in the current folder. It may leave fields out, and it may refuse a request as unknown.
Real nodes must send exactly the saved fields. With UPDATE=1, their answers are saved instead.
"""
import contextlib
import http.client
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

FAKES = Path(__file__).resolve().parent
CASES = FAKES.parent / "cases" / "answers"
STATE = ("/_cluster/state/master_node,nodes,blocks,metadata?local=true"
         "&filter_path=master_node,nodes.*.name,metadata.cluster_coordination")
PATIENCE_S = 300
WAITS = None  # in place of a status: the node has not answered within LONGEST_ANSWER_S
LONGEST_ANSWER_S = 5
UNKNOWN_REQUEST = (400, 501)

# ---- what is compared

TYPES = {dict: "an object", list: "a list", str: "a text", bool: "a boolean", int: "a number", float: "a number",
         type(None): "null"}
KEYED_BY_NAME = (".nodes", ".routing_table.indices", ".routing_table.indices.*.shards",
                 ".nodes.*.indices.shards", ".nodes.*.indices.shards.*[]", ".metadata.indices")


def amount(n):
    return n if n < 2 else "several"


# The values that tell states apart. For master_node, the type does.
SIGNS = {
    ".cluster_uuid": lambda uuid: "unknown" if uuid == "_na_" else "known",
    ".version": lambda version: "above 0" if version > 0 else version,
    ".metadata.cluster_coordination.term": lambda term: "above 0" if term > 0 else term,
    ".metadata.cluster_coordination.last_committed_config": lambda ids: "filled" if ids else "empty",
    ".nodes": lambda nodes: amount(len(nodes)),
    ".number_of_nodes": amount,
    "._nodes.failed": lambda n: "above 0" if n else 0,
    ".status": str,
    ".discovered_master": str,
    ".error.type": str,
    ".can_remain_on_current_node": str,
    ".can_remain_decisions[].decision": str,
    ".can_move_to_other_node": str,
    ".node_allocation_decisions[].node_decision": str,
}


def fields(value, path=""):
    yield f"{path or 'the body'} is {TYPES[type(value)]}"
    if path in SIGNS:
        yield f"{path} is {SIGNS[path](value)}"
    if isinstance(value, list):
        for item in value:
            yield from fields(item, f"{path}[]")
    if isinstance(value, dict):
        for key, item in value.items():
            yield from fields(item, f"{path}.{'*' if path in KEYED_BY_NAME else key}")


def facts(status, body):
    return {"it waits"} if status is WAITS else {f"the status is {status}", *fields(body)}


# ---- the clusters

def wait_until(condition):
    end = time.monotonic() + PATIENCE_S
    while not condition():
        if time.monotonic() > end:
            sys.exit("waited in vain for a node to reach its state")
        time.sleep(0.01)


class Cluster:
    """Nodes 0, 1 and 2, of which 0 leads. act(verb, node) does one of `verbs`."""
    verbs = ("cut", "stop", "start")
    names = ("n1", "n2", "n3")
    silence_s = 0.03  # For so long, a request that has to wait must get no answer.

    def launch(self, *command):
        self.process = cleanup.enter_context(
            subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1))
        cleanup.callback(self.process.terminate)

    def tell(self, line):
        print(line, file=self.process.stdin)
        return self.process.stdout.readline()

    def send(self, node, method, path, body, limit_s):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.ports[node], limit_s)) as connection:
            try:
                connection.request(method, path, body, {"Content-Type": "application/json"})
                response = connection.getresponse()
            except TimeoutError:
                return WAITS, ""
            return response.status, response.read()

    def ask(self, node, method, path, body="", limit_s=PATIENCE_S):
        status, text = self.send(node, method, path, body, limit_s)
        return status, None if status in UNKNOWN_REQUEST else json.loads(text or "null")

    def state(self, node):
        return self.ask(node, "GET", STATE)[1]

    def is_masterless(self, node):
        try:
            return self.state(node)["master_node"] is None
        except ConnectionError:
            return False

    def tour(self):
        """Yields each state that a node can have here, with the node that has it then."""
        yield "leading", 0
        yield "following", 1
        if "cut" in self.verbs:
            self.act("cut", 1)
            wait_until(lambda: self.is_masterless(1))
            yield "cut off", 1
        if "stop" in self.verbs:
            self.act("stop", 1)
            self.act("stop", 0)
            wait_until(lambda: self.is_masterless(2))
            yield "without a master", 2
            # The others are down, so it stays as it is before it joins.
            self.act("stop", 2)
            self.act("start", 2)
            wait_until(lambda: self.is_masterless(2))
            yield "booting", 2


class Real(Cluster):
    """Those of tests/e2e/services.bash."""
    silence_s = 0.5

    def __init__(self):
        self.ports = [int(os.environ["FIRST_PORT"]) + i for i in (1, 2, 3)]
        _, state = self.ask(0, "GET", "/_cluster/state/master_node,nodes")
        first = self.names.index(state["nodes"][state["master_node"]]["name"])
        self.names, self.ports = (each[first:] + each[:first] for each in (self.names, self.ports))

    def service(self, verb, node):
        return subprocess.run([os.environ["SERVICE"], verb, self.names[node]], stdout=subprocess.DEVNULL).returncode

    def act(self, verb, node):
        self.service("kill" if verb == "stop" else verb, node)
        wait_until(lambda: verb != "stop" or self.service("status", node))


class Simulator(Cluster):
    """See tests/sim/console.c."""

    def __init__(self):
        self.launch("simulate", "--answer")

    def act(self, verb, node):
        self.tell(f"{node} {verb}")

    def send(self, node, method, path, body, limit_s):
        one_line = body.replace("\n", " ")
        status, _, text = self.tell(f"{node} {method} {path} {one_line}").strip().partition(" ")
        return int(status) or WAITS, text


class FakeNode(Cluster):
    """It shows what it is told to, so this only tells whether it can show each state."""

    def __init__(self):
        self.launch("fake-node")
        self.ports = list(json.loads(self.tell(f"product {product}\nnodes n1 n2 n3"))["ports"].values())

    def act(self, verb, node):
        uuid = "uuid _na_" if product == "opensearch" else ""
        self.tell({"cut": "now n2 master none health red", "stop": "now n3 master none health red",
                   "start": f"now n3 term 0 version 0 members n3 voters none {uuid}"}[verb])


class SimCluster(Cluster):
    program = "sim_cluster.py"
    folder = Path.cwd()

    def __init__(self):
        self.launch(sys.executable, FAKES / self.program, self.folder, "3")
        wait_until((self.folder / "plan.yml").exists)
        self.plan = json.loads((self.folder / "plan.yml").read_text())["cluster"]
        self.ports = [int(url.rpartition(":")[2]) for url in self.plan["sizes"]["3"]["hosts"]]

    def act(self, verb, node):
        name = self.names[node]
        if verb == "cut":
            Path(f"cut-{name}").touch()
            return
        subprocess.run([word.replace("{node}", name) for word in self.plan["command"][verb]], check=True)
        wait_until(lambda: (self.folder / f"pid-{name}").exists() == (verb == "start"))


class SimLarge(SimCluster):
    program = "sim_large.py"
    folder = Path.cwd() / "large"
    verbs = ("stop", "start")
    names = ("m1", "m2", "m3")


class Described(Cluster):
    verbs = ()

    def __init__(self):
        Path("mark").touch()
        nodes = dict.fromkeys(self.names, {"product": product})
        self.launch(sys.executable, FAKES / "described.py", ".", json.dumps(nodes))
        wait_until(Path("ready").exists)
        self.ports = [int(Path(name).read_text()) for name in self.names]


CLUSTERS = {"real": Real, "simulator": Simulator, "fake-node": FakeNode, "sim_cluster": SimCluster,
            "sim_large": SimLarge, "described": Described}


# ---- the requests

def requests(cluster):
    """Yields state, name, and the arguments of ask, while the node is in that state."""
    voters = cluster.state(0).get("nodes", ())
    text = (CASES / "requests.txt").read_text()
    text = text.replace("{master}", "cluster_manager_node" if product == "opensearch" else "master_node")
    text = text.replace("{voters}", ",".join(voters)).replace("{other}", cluster.names[2])
    for state, node in cluster.tour():
        for states, lines in re.findall(r"^\[(.*)\]\n((?:\w.*\n)+)", text, re.M):
            for line in lines.splitlines() if {state, f"{product} {state}"} & set(states.split(", ")) else ():
                name, *request = line.replace("\\n", "\n").split(" ", 3)
                yield state, name, (node, *request)


def record(cluster):
    lines = ""
    for state, name, request in requests(cluster):
        status, body = cluster.ask(*request, limit_s=LONGEST_ANSWER_S)
        lines += json.dumps([state, name, status, body], separators=(",", ":")) + "\n"
    saved_file.write_text(re.sub(r'"/[^"]*"', '"/path"', lines))


def compare_fake(cluster, request, saved):
    status, body = cluster.ask(*request, limit_s=cluster.silence_s if saved[0] is WAITS else PATIENCE_S)
    if status in UNKNOWN_REQUEST:
        return None
    return [f"{fact}, unlike the server's" for fact in sorted(facts(status, body) - facts(*saved))]


def compare_real(cluster, request, saved):
    """On a busy machine, a node may lag or miss a time-out, so what only reads is asked again."""
    for _ in range(10 if request[1] == "GET" else 1):
        sent = facts(*cluster.ask(*request, limit_s=cluster.silence_s if saved[0] is WAITS else PATIENCE_S))
        if sent == facts(*saved):
            break
        time.sleep(1)
    return [f"{fact}, but only {'now' if fact in sent else 'in the saved answer'}"
            for fact in sorted(sent ^ facts(*saved))]


def compare(cluster):
    """Returns the exit code."""
    saved = {(state, name): answer for state, name, *answer in map(json.loads, saved_file.read_text().splitlines())}
    n_compared = n_differences = 0
    for state, name, request in requests(cluster):
        differences = (compare_real if kind == "real" else compare_fake)(cluster, request, saved[state, name])
        n_compared += differences is not None
        for difference in differences or ():
            print(f"{state}, {name}: {difference}")
            n_differences += 1
    print(f"{n_compared} answers, {n_differences} differences")
    return n_differences > 0


kind, product = sys.argv[1:]
saved_file = CASES / f"{product}.ndjson"
with contextlib.ExitStack() as cleanup:
    sys.exit((record if kind == "real" and os.environ.get("UPDATE") else compare)(CLUSTERS[kind]()))
