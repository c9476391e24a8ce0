#!/usr/bin/env python3
"""A cluster that has one anomaly during a drill: sim_anomaly.py FOLDER [KEY=VALUE...]

    anomaly  one of ANOMALIES below; default: none
    phase   when it happens, one of PHASES; default: stop
    nodes   how many there are; default: 3
    other   which of the survivors it happens to, counted from 0; default: the last
    seed    chooses anomaly, phase, nodes and other at random, from those that must end a drill

sim_service stops and starts the nodes, as for sim_cluster.py, and FOLDER/plan.yml is a plan for them. FOLDER/log has a
line for each stop, start and anomaly, with its time on CLOCK_MONOTONIC in
microseconds. It ends when it is killed or FOLDER is gone.
"""
import http.server
import json
import os
import random
import socket
import sys
import threading
import time

import as_server

PHASES = ("baseline", "stop", "elected", "start", "joined", "between")  # between: at the second trial's baseline
DURING = PHASES[1:5]
# The phases in which each can happen. Before the fault, only what lasts keeps a drill from beginning.
ANOMALIES = {
    "crash": PHASES,  # another node ends
    "restart": (*DURING, "between"),  # another node ends, and is back at once
    "hang": DURING,  # another node no longer answers, and a master removes it
    "password": PHASES,  # every request gets status 401
    "red": PHASES,  # health is red
    "lost_copy": DURING,  # a shard copy stays unassigned
    "new_id": PHASES[1:4],  # these three happen to the target
    "new_version": PHASES[1:4],
    "new_roles": PHASES[1:4],
    "split": ("elected",),  # the new master works for a moment; then there is none until the target is back
    "crash_loop": ("joined",),  # the target restarts once more
    "no_election": ("stop",),  # there is no master until the target is back
}
# Not among those that a seed chooses, because it takes several seconds to notice.
SLOW_ANOMALIES = {"apart": ("stop",)}  # the survivors respond, but do not reach each other until the target is back
ELECT_S, BOOT_S, OUTAGE_S, N_COPIES = 0.1, 0.3, 1.5, 10

folder = sys.argv[1]
given = dict(word.split("=") for word in sys.argv[2:])
if "seed" in given:
    dice = random.Random(int(given["seed"]))
    given["anomaly"] = dice.choice(sorted(ANOMALIES))
    given.update(phase=dice.choice(ANOMALIES[given["anomaly"]]), nodes=dice.choice((3, 5)), other=dice.randrange(4))
names = [f"n{i + 1}" for i in range(int(given.get("nodes", 3)))]
lock = threading.RLock()


def at(name):
    return os.path.join(folder, name)


def note(what):
    with open(at("log"), "a", encoding="utf-8") as log:
        log.write(f"{time.monotonic_ns() // 1000} {what}\n")


def later(seconds, function, *args):
    def locked():
        with lock:
            function(*args)

    timer = threading.Timer(seconds, locked)
    timer.daemon = True
    timer.start()


class Node:
    def __init__(self, name):
        self.name, self.id, self.version, self.roles = name, f"id-{name}", "8.19.0", ["data", "master"]
        self.life, self.is_up, self.is_wanted, self.silent_until = 0, False, True, 0.0
        self.is_booting = False  # It has applied no state since its start.
        self.begin()

    def begin(self):
        self.life, self.is_up, self.started = self.life + 1, True, time.time()
        self.pid = 5000000 + 1000 * int(self.name[1:]) + self.life  # above the pids of Linux
        with open(at(f"pid-{self.name}"), "w", encoding="utf-8") as file:
            file.write(f"{self.pid}\n")

    def end(self):
        self.is_up = False
        os.remove(at(f"pid-{self.name}"))

    def member(self):
        return {"name": self.name, "ephemeral_id": f"{self.name}-{self.life}", "version": self.version,
                "roles": self.roles}


class Cluster:
    def __init__(self):
        self.nodes = {name: Node(name) for name in names}
        self.members = {node.id: node.member() for node in self.nodes.values()}
        self.master, self.term, self.version = self.nodes["n1"], 1, 1
        self.target, self.has_happened, self.may_elect = None, False, True
        self.is_locked = self.is_red = self.splits = False
        self.n_unassigned, self.n_recovering = 0, 0
        self.settings = {}

    def live(self):
        return [node for node in self.nodes.values() if node.is_up and node.silent_until != float("inf")]

    def settle(self):
        """A majority elects a master, and the master removes the nodes that are gone."""
        live = self.live()
        if 2 * len(live) <= len(names) or not self.may_elect:
            self.master = None
            return
        is_new = self.master not in live
        if is_new:
            self.master, self.term = live[0], self.term + 1
        self.members = {node.id: self.members[node.id] for node in live if node.id in self.members}
        self.version += 1
        for node in live:
            node.is_booting &= node.id not in self.members
        if is_new:
            self.reach("elected")

    def lose(self, node):
        node.end()
        if node is self.master or 2 * len(self.live()) <= len(names):
            self.master = None
        later(ELECT_S, self.settle)

    def join(self, node):
        if not node.is_up:
            return
        self.members[node.id] = node.member()
        self.settle()
        if node is self.target:
            self.reach("joined")

    def restart(self, node):
        self.lose(node)
        later(2 * ELECT_S, self.boot, node)

    def boot(self, node):
        self.members.pop(node.id, None)
        node.begin()
        node.is_booting = True
        later(BOOT_S, self.join, node)

    def follow(self, node):
        """Does what sim_service has asked for."""
        is_wanted = os.path.exists(at(f"up-{node.name}"))
        if is_wanted == node.is_wanted:
            return
        node.is_wanted = is_wanted
        note(f"{'start' if is_wanted else 'stop'} {node.name}")
        if is_wanted:
            self.may_elect = True
            self.boot(node)
        elif node.is_up:
            self.target = self.target or node
            self.lose(node)
        self.reach("start" if is_wanted else "stop")

    def recover(self):
        self.n_recovering = 0

    def split(self):
        self.splits = False
        if not self.target.is_up:
            self.master, self.may_elect = None, False

    def reach(self, phase):
        if self.has_happened or "anomaly" not in given or phase != given.get("phase", "stop"):
            return
        self.has_happened = True
        others = [node for node in self.nodes.values() if node is not self.target]
        other = others[int(given.get("other", -1)) % len(others)]
        note(f"anomaly {given['anomaly']} {phase} {other.name}")
        self.suffer(given["anomaly"], other)

    def suffer(self, anomaly, other):
        if anomaly == "crash":
            self.lose(other)
        elif anomaly == "restart":
            self.restart(other)
        elif anomaly == "hang":
            other.silent_until = float("inf")
            later(5 * ELECT_S, self.settle)
        elif anomaly == "password":
            self.is_locked = True
        elif anomaly == "red":
            self.is_red = True
        elif anomaly == "lost_copy":
            self.n_unassigned += 1
        elif anomaly == "new_id":
            self.target.id = "id-new"
        elif anomaly == "new_version":
            self.target.version = "8.19.4"
        elif anomaly == "new_roles":
            self.target.roles = ["master"]
        elif anomaly == "crash_loop":
            self.n_recovering = 1  # keeps the trial from ending first
            later(OUTAGE_S, self.restart, self.target)
            later(OUTAGE_S + 1, self.recover)
        elif anomaly == "split":
            self.splits = True
        elif anomaly in ("no_election", "apart"):
            self.may_elect = False

    # ---- what a node says ----

    def has_master(self, node):
        return self.master and not node.is_booting

    def members_of(self, node):
        return {node.id: node.member()} if node.is_booting else self.members

    def reached_by(self, node):
        is_apart = given.get("anomaly") == "apart" and not self.may_elect
        return [node] if is_apart or node.is_booting else self.live()

    def state(self, node):
        members = self.members_of(node)
        term, version, voters = self.term, self.version, [each.id for each in self.nodes.values()]
        if node.is_booting:
            term, version, voters = 0, 0, []
        return {"cluster_uuid": "sim", "master_node": self.master.id if self.has_master(node) else None,
                "version": version, "state_uuid": f"s-{version}", "nodes": members,
                "metadata": {"cluster_coordination": {"term": term, "last_committed_config": voters,
                                                      "last_accepted_config": voters}}}

    def copies(self):
        """The states of the copies of the only shard."""
        idle = ["UNASSIGNED"] * (self.n_unassigned + len(names) - len(self.members))
        idle += ["INITIALIZING"] * self.n_recovering
        return ["STARTED"] * (N_COPIES - len(idle)) + idle

    def routing(self):
        copies = [{"state": state} for state in self.copies()]
        return {"routing_table": {"indices": {"shop": {"shards": {"0": copies}}}}}

    def health(self, node):
        states = self.copies()
        status = "green" if set(states) == {"STARTED"} else "yellow"
        return {"status": "red" if self.is_red or not self.has_master(node) else status,
                "number_of_nodes": len(self.members_of(node)), "active_shards": states.count("STARTED"),
                "unassigned_shards": states.count("UNASSIGNED"), "initializing_shards": states.count("INITIALIZING")}

    @staticmethod
    def about(nodes):
        return {"cluster_name": "sim", "nodes": {node.id: node.member() | {
            "ip": "127.0.0.1", "build_flavor": "default", "build_type": "tar",
            "jvm": {"version": "21", "vm_name": "Sim", "pid": node.pid, "start_time_in_millis": int(node.started * 1e3),
                    "uptime_in_millis": int((time.time() - node.started) * 1e3)}} for node in nodes}}

    def about_some(self, node, ids):
        """A node asks the others over the transport layer."""
        reached = [each for each in self.reached_by(node) if each.id in ids]
        return self.about(reached) | {"_nodes": {"failed": 0 if node.is_booting else len(ids) - len(reached)}}

    def respond(self, node, method, path, body):
        if "/stats/discovery" in path:  # A trial asks for this once it has passed its gate.
            self.reach("between" if self.target and self.target.is_up else "baseline")
        if self.is_locked:
            return 401, {"error": {"reason": "unable to authenticate user [drill]"}}
        if as_server.is_blocked(path, self.has_master(node), node.is_booting):
            return 503, as_server.BLOCKED
        if path.startswith("/_cluster/state/routing_table"):
            return 200, self.routing()
        if path.startswith("/_cluster/state"):
            return 200, self.state(node)
        if path.startswith("/_cluster/health"):
            return 200, self.health(node)
        if path.startswith("/_nodes/_local"):
            return 200, self.about([node])
        if path.startswith("/_nodes/id-"):
            return 200, self.about_some(node, path.split("/")[2].split(","))
        if path.startswith("/_nodes"):
            return 200, self.about(self.reached_by(node))
        if not path.startswith("/_cluster/settings"):
            return 400, {"error": "no handler"}
        if as_server.waits_for_master(path) and not self.has_master(node):
            return 503, as_server.NO_MASTER
        if method == "GET":
            return 200, {"persistent": self.settings, "transient": {}}
        if self.splits:
            later(2 * ELECT_S, self.split)
        changed = self.settings | json.loads(body)["persistent"]
        self.settings = {key: value for key, value in changed.items() if value is not None}
        return 200, {"acknowledged": True}


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1

    def log_message(self, *args):
        pass

    def serve(self):
        node = self.server.node
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        while time.monotonic() < node.silent_until:
            time.sleep(0.1)
        end = time.monotonic() + as_server.MASTER_TIMEOUT_S
        while True:
            with lock:
                if not node.is_up:
                    self.close_connection = True
                    self.connection.shutdown(socket.SHUT_RDWR)
                    return
                status, answer = cluster.respond(node, self.command, self.path, body)
                data = json.dumps(as_server.filtered(answer, self.path) if status == 200 else answer).encode()
            if answer is not as_server.NO_MASTER or time.monotonic() > end:
                break
            time.sleep(0.01)
        self.send_response(status)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_PUT = do_POST = do_DELETE = serve


def listen(node):
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.node, server.daemon_threads, server.handle_error = node, True, lambda *args: None
    threading.Thread(target=server.serve_forever, daemon=True).start()
    with open(at(f"up-{node.name}"), "w", encoding="utf-8"):
        pass
    return f"http://127.0.0.1:{server.server_port}"


def write_plan(urls):
    service = os.path.join(os.path.dirname(os.path.abspath(__file__)), "sim_service")
    hold = "2s" if given.get("anomaly") == "split" else "300ms"
    verbs = {"stop": "stop", "start": "start", "status": "pid"}
    with open(at("plan.tmp"), "w", encoding="utf-8") as out:
        json.dump({"schema": 2, "study": {"name": "sim", "rto": "30s"},
                   "cluster": {"driver": "command", "sizes": {len(names): {"hosts": urls}},
                               "command": {key: [service, folder, verb, "{node}"] for key, verb in verbs.items()}},
                   "factors": {"fault": "stop"}, "trials": 2, "warmup": 0,
                   "limits": {"gate": "2s", "reelection": "10m", "rejoin": "3s"},
                   "pause": {"between": "0s", "jitter": "10ms", "hold": hold},
                   "poll": {"fast": "50ms", "rejoin": "100ms", "idle": "200ms"}}, out, indent=1)
    os.rename(at("plan.tmp"), at("plan.yml"))


if "anomaly" in given and given.get("phase", "stop") not in (ANOMALIES | SLOW_ANOMALIES)[given["anomaly"]]:
    sys.exit(f"{given['anomaly']} cannot happen in that phase")
note("ready")
cluster = Cluster()
write_plan([listen(each) for each in cluster.nodes.values()])
while os.path.isdir(folder):
    with lock:
        for each in cluster.nodes.values():
            cluster.follow(each)
    time.sleep(0.01)
