#!/usr/bin/env python3
"""A cluster whose nodes a command starts and stops: sim_cluster.py FOLDER N|LAYOUT

Nodes n1 to nN, each on a loopback port of its own; a node is up while FOLDER/up-NAME is there (sim_service makes and
removes it). Each time that it comes up it is another process, whose pid is in FOLDER/pid-NAME until it has ended. The first
node that is up takes over where the master goes, and a majority has a master. FOLDER is made before. The plan for these nodes
is written into it as plan.yml. It ends when it is killed or FOLDER is gone. Requests other than GET are noted in
FOLDER/requests, and each node that is asked who it is in FOLDER/described. Files in FOLDER steer it, and may come and go:

    cut-put    PUT /_cluster/settings is done, and the connection then closed without an answer
    put-hangs  the next one is done, and not answered
    refuses    lines of a status and a text: requests whose method, path and body have that text get this status
    defaults   the cluster settings that the nodes know, {"search.max_buckets": "65536"}; instead of none
    static     the names of settings that cannot be changed
    transient  the transient cluster settings
    frozen     the master's disk hangs: no such change is made while it is there
    need-auth  401 to requests without credentials
    version    what every node says is its version, instead of 8.19.0
    opensearch a node that is asked about itself has no build_flavor, by which OpenSearch is known
    java       what every node says is its version of Java, instead of 21
    heap       what every node says is its heap size in bytes, instead of 268435456; with 0, it reports none
    roles      what every node, asked about itself, says are its roles, instead of "master data"
    surname    what is added to every node's name
    health     what every node that has a master says is the cluster's health, instead of green
    indices    the nodes that have each index, {"shop": ["n1", "n2"]}; instead of none
    stuck      the index whose copies may not remain on their nodes; requests to explain a copy are noted in explained
    explanation  what the master says of every copy instead
    attributes other attributes for some nodes, {"n1": {"zone": "b"}}
    block      what waits while there is no master, instead of write
    disks      where each node's data is, {"n1": "/data (/dev/sdb)"}; instead of /srv/NODE
    checks     timeout and tries of the nodes' checks, instead of "10s 3"
    masterless no node knows a master
    moved-NAME the node is up at another address: nobody answers at the one in the plan
    ip-NAME    the IP address that the node says it has
    paused-NAME  the node answers nothing meanwhile, and the others go on without it
    cut-NAME   these nodes are cut off from the others; the side with most of the voters goes on
    hung-NAME  its disk hangs: it answers, but the others go on without it if it is master-eligible
    unnoticed  nobody notices any of these three
    tell       the next node that is asked for its state takes it away
    slow       what follows from a node's going or coming takes half a second, or as many seconds as the file says
    no-index   the body of this file, with 503, is what an index is answered with
    search     how searches are answered while a node is down, by all nodes ("partial") or by one ("hang n2"): partial,
               missing (only the count of shards shows it), timed-out, slow, hang, reset, or an HTTP status
    search-now the same, also while all nodes are up
    info       what differs in the nodes' descriptions and settings, {"n1": {"version": "9.2.0"}, "*": {}}; null removes
    responses  responses to GET by path, or by node and path: {"/_nodes/shutdown": 403, "n1/_ssl/certificates": []}
    transport-NAME.pem  key and certificates that the node's transport port shows; each handshake is noted in handshakes

LAYOUT is a JSON file that describes nodes with roles and zones, which choose their voters as the servers do:

    nodes      name, roles (m master, v voting-only, d data) and attributes of each: [["m1", "md", {"zone": "a"}], ...]
    voters     the first is the master; instead of the first odd number of master-eligible nodes
    indices    the nodes that hold each shard: {"shop": [["d1", "d2"], ["d2", "d3"]]}
    settings   cluster.routing.allocation.awareness.attributes

The file gather in FOLDER then holds back what follows from a node's going, until as many nodes have gone as it says.
"""
import http.server
import json
import os
import re
import socket
import socketserver
import sys
import threading
import time

import as_server

ROLES = {"m": ["master"], "v": ["master", "voting_only"], "d": ["data"]}
AWARENESS = "cluster.routing.allocation.awareness.attributes"

folder = sys.argv[1]
chooses_voters = not sys.argv[2].isdigit()
if chooses_voters:
    with open(sys.argv[2], encoding="utf-8") as layout_file:
        layout = json.load(layout_file)
else:
    layout = {"nodes": [[f"n{i + 1}", "md", {}] for i in range(int(sys.argv[2]))]}
names = [name for name, _, _ in layout["nodes"]]
roles = {name: [role for letter in letters for role in ROLES[letter]] for name, letters, _ in layout["nodes"]}
attributes = {name: its_own for name, _, its_own in layout["nodes"]}
eligible = [name for name in names if "master" in roles[name]]
voters = layout.get("voters", eligible[:(len(eligible) - 1) | 1] if chooses_voters else eligible)
lock = threading.Lock()
lives = {name: 1 for name in names}
started_ms = {}
test_indices = set()  # that rejoin has created
up = set(names)
joined = set(names)  # those of them that the cluster goes on with
settings = {}
views = {}
addresses = {}
transport_addresses = {}
term, version, master = 1, 1, voters[0]


def has(name):
    return os.path.exists(os.path.join(folder, name))


def said_in(name, otherwise):
    try:
        with open(os.path.join(folder, name), encoding="utf-8") as file:
            return file.read().strip()
    except FileNotFoundError:
        return otherwise


def version_shown():
    return said_in("version", "8.19.0")


def ip_of(name):
    return said_in(f"ip-{name}", "127.0.0.2" if has(f"moved-{name}") else "127.0.0.1")


def begin_life(name):
    started_ms[name] = time.time_ns() // 10**6
    with open(os.path.join(folder, f"pid-{name}"), "w", encoding="utf-8") as file:
        file.write(f"{pid_of(name)}\n")


def pid_of(name):
    """No process of this machine has it: Linux gives no pid above 4194304."""
    return 5000000 + 1000 * (names.index(name) + 1) + lives[name]


def show(alive):
    for name in alive:
        views[name] = (master, term, version, [(each, lives[each]) for each in alive], voters)


def next_voters(alive):
    """An odd number, and at least three: the master, then nodes that are up, then those that vote already."""
    live = [name for name in eligible if name in alive]
    ranked = sorted({*live, *voters}, key=lambda name: (name != master, name not in live, name not in voters, name))
    return ranked[:max((len(live) - 1) | 1, 3)]


def has_quorum(nodes):
    return len(nodes.intersection(voters)) * 2 > len(voters)


def in_touch(running):
    """The nodes that the cluster goes on with, once it has noticed what is wrong with the others."""
    files = set(os.listdir(folder))
    awake = {name for name in running if f"paused-{name}" not in files}
    awake -= {name for name in eligible if f"hung-{name}" in files}
    cut_off = {name for name in awake if f"cut-{name}" in files}
    return cut_off if has_quorum(cut_off) else awake - cut_off


def is_master_silenced():
    with lock:
        heard = in_touch(up)
        return heard != up and master not in heard


def publish_change():
    """Returns whether the new state has reached every member."""
    global version
    with lock:
        version += 1
        reached = joined & in_touch(up)
        for name in reached:
            views[name] = (*views[name][:2], version, *views[name][3:])
        return reached == joined


def is_gathering(heard):
    return 0 < len(joined - heard) < int(said_in("gather", "0") or 0)


def follow():
    """What the nodes' files say becomes what the nodes show."""
    global term, version, master, voters
    while os.path.isdir(folder):
        wanted = {name for name in names if has(f"up-{name}")}
        heard = wanted if has("unnoticed") else in_touch(wanted)
        if (wanted, heard) != (up, joined) and not is_gathering(heard):
            if has("slow"):
                time.sleep(float(said_in("slow", "") or 0.5))
            with lock:
                for name in wanted - up:
                    lives[name] += 1
                    begin_life(name)
                    views[name] = (None, 0, 0, [(name, lives[name])], [])
                ended = up - wanted
                alive = [name for name in names if name in heard]
                version += 1
                electable = [name for name in alive if name in eligible and "voting_only" not in roles[name]]
                if not has_quorum(heard) or not electable:
                    master = None
                elif master not in joined & heard:
                    master, term = electable[0], term + 1
                if master and chooses_voters:
                    voters = next_voters(alive)
                for name in wanted:
                    views[name] = (None, *views[name][1:])
                if master:
                    show(alive)
                up.clear()
                up.update(wanted)
                joined.clear()
                joined.update(heard)
            for name in ended:
                os.remove(os.path.join(folder, f"pid-{name}"))
        time.sleep(0.005)


def view_of(name):
    """Master, term, version, members and voters. The version is 0 while the node boots."""
    return (None, *views[name][1:]) if has("masterless") else views[name]


def reached_by(me):
    """The members that answer when this node asks them."""
    return [name for name, life in views[me][3] if name in up and life == lives[name]
            and not has(f"paused-{name}") and has(f"cut-{name}") == has(f"cut-{me}")]


def state(view):
    elected, its_term, its_version, members, its_voters = view
    shown = attributes | json.loads(said_in("attributes", "{}"))
    nodes = {f"id-{name}": {"name": name + said_in("surname", ""), "ephemeral_id": f"{name}-{life}", "roles": roles[name],
                            "version": version_shown(), "attributes": shown[name]} for name, life in members}
    ids = [f"id-{name}" for name in its_voters]
    return {"cluster_uuid": "sim", "master_node": elected and f"id-{elected}", "version": its_version,
            "state_uuid": f"s-{its_term}-{its_version}", "nodes": nodes,
            "metadata": {"cluster_coordination": {"term": its_term, "last_committed_config": ids,
                                                  "last_accepted_config": ids}}}


def copies():
    """Yields index, shard, node, and whether the copy is the primary."""
    for index, about in routing_table()["routing_table"]["indices"].items():
        for shard, placed in about["shards"].items():
            for i, copy in enumerate(placed):
                yield index, shard, copy["node"].removeprefix("id-"), i == 0


def shard_stats(name):
    """Each copy has 1,000 documents in 1 MB."""
    shards = {}
    for index, shard, node, is_primary in copies():
        if node == name:
            shards.setdefault(index, []).append({shard: {"routing": {"state": "STARTED", "primary": is_primary},
                                                         "docs": {"count": 1000}, "store": {"size_in_bytes": 10**6}}})
    return {"name": name, "indices": {"docs": {"count": 1000 * sum(map(len, shards.values()))}, "shards": shards}}


def recoveries():
    """A node that starts reuses its copies."""
    return [{"i": index, "s": shard, "tnode": node, "start_millis": str(started_ms[node]), "ty": "peer", "st": "done",
             "br": "0", "b": "0", "tb": "0"} for index, shard, node, _ in copies() if node in up]


def explanation(index):
    if has("explanation"):
        return json.loads(said_in("explanation", ""))
    if index != said_in("stuck", ""):
        return {"current_state": "started", "can_remain_on_current_node": "yes"}
    reason = 'node does not match index setting [index.routing.allocation.require] filters [_name:"nowhere"]'
    return {"current_state": "started", "can_remain_on_current_node": "no", "can_move_to_other_node": "no",
            "can_remain_decisions": [{"decider": "filter", "decision": "NO", "explanation": reason}],
            "node_allocation_decisions": [{"node_decision": "no"}]}


def routing_table(replicated=()):
    indices = {name: [nodes] for name, nodes in json.loads(said_in("indices", "{}")).items()}
    indices = (indices or layout.get("indices", {})) | {name: [names] for name in replicated}
    return {"routing_table": {"indices": {
        name: {"shards": {str(number): [{"state": "STARTED", "node": f"id-{node}"} for node in nodes]
                          for number, nodes in enumerate(shards)}}
        for name, shards in indices.items()}}}


def awareness():
    value = layout.get("settings", {}).get(AWARENESS, [])
    return {"defaults": {"cluster": {"routing": {"allocation": {"awareness": {"attributes": value}}}}}}


def checks():
    timeout, tries = said_in("checks", "10s 3").split()
    check = {"interval": "1000ms", "timeout": timeout, "retry_count": tries}
    return {"defaults": {"cluster": {"fault_detection": {"leader_check": check, "follower_check": check},
                                     "publish": {"timeout": "30000ms"}}}}


def merge(into, changes):
    for key, value in changes.items():
        if value is None:
            into.pop(key, None)
        elif isinstance(value, dict) and isinstance(into.get(key), dict):
            merge(into[key], value)
        else:
            into[key] = value
    return into


def info(name):
    usual = {"name": name + said_in("surname", ""), "version": version_shown(), "roles": roles[name],
             "transport_address": transport_addresses[name], "jvm": {"start_time_in_millis": started_ms[name]},
             "settings": {"cluster": {"name": "sim"}, "path": {"home": "/opt/es", "logs": f"/var/log/{name}"},
                          "discovery": {"seed_hosts": list(transport_addresses.values())}}}
    changes = json.loads(said_in("info", "{}"))
    return merge(merge(usual, changes.get("*", {})), changes.get(name, {}))


def allocation():
    disk = {"threshold_enabled": "true", "watermark": {"low": "85%", "low.max_headroom": "200GB"}}
    return {"defaults": {"cluster": {"routing": {"allocation": {"enable": "all", "disk": disk}}}}}


class TransportHandler(socketserver.BaseRequestHandler):
    """Like a real transport port, it shows its certificate and demands one of the client."""

    def handle(self):
        import ssl  # It takes long to load, and few tests need it.
        with open(os.path.join(folder, "handshakes"), "a", encoding="utf-8") as out:
            out.write(f"{self.server.node}\n")
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.verify_mode = ssl.CERT_REQUIRED
        try:
            context.load_cert_chain(os.path.join(folder, f"transport-{self.server.node}.pem"))
            context.wrap_socket(self.request, server_side=True)
        except OSError:
            pass


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    # Otherwise an answer takes 40 ms, which saves the tests four of five polls.
    disable_nagle_algorithm = "SIM_PROMPT" in os.environ

    def log_message(self, *args):
        pass

    def hang_up(self):
        self.connection.shutdown(socket.SHUT_RDWR)
        self.close_connection = True

    def answer(self, body, status=200):
        if status == 200 and isinstance(body, dict):
            body = as_server.filtered(body, self.path)
        data = body if isinstance(body, bytes) else json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def change_settings(self, body):
        while has("frozen") or is_master_silenced():
            time.sleep(0.01)
        for name in set(json.loads(body)["persistent"]) & set(said_in("static", "").split()):
            return self.answer({"error": {"reason": f"persistent setting [{name}], not dynamically updateable"}}, 400)
        for name, value in json.loads(body)["persistent"].items():
            if value is None:
                settings.pop(name, None)
            else:
                settings[name] = value
        is_everywhere = publish_change()
        if has("put-hangs"):
            os.remove(os.path.join(folder, "put-hangs"))
            time.sleep(3600)
        return self.hang_up() if has("cut-put") else self.answer({"acknowledged": is_everywhere})

    def about(self, me):
        heap_bytes = int(said_in("heap", "268435456"))
        return {"cluster_name": "sim", "nodes": {
            f"id-{me}": {"name": me + said_in("surname", ""), "ip": ip_of(me), "version": version_shown(),
                         **({} if has("opensearch") else {"build_flavor": "default"}), "build_type": "tar",
                         "roles": said_in("roles", " ".join(roles[me])).split(),
                         "jvm": {"version": said_in("java", "21"), "vm_name": "Sim", "pid": pid_of(me),
                                 **({"mem": {"heap_max_in_bytes": heap_bytes}} if heap_bytes else {}),
                                 "start_time_in_millis": started_ms[me],
                                 "uptime_in_millis": time.time_ns() // 10**6 - started_ms[me]}}}}

    def search(self, me):
        def mode_now():
            mode, *nodes = said_in("search-now", said_in("search", "") if len(up) < len(names) else "").split() or ["ok"]
            return mode if me in (nodes or names) else "ok"

        while (mode := mode_now()) == "hang":
            time.sleep(0.02)
        if mode == "reset":
            return self.hang_up()
        if mode.isdigit():
            kind = {"403": "security_exception", "404": "index_not_found_exception"}.get(mode, "search_phase_execution_exception")
            return self.answer({"error": {"type": kind, "reason": "no"}}, int(mode))
        if mode == "slow":
            time.sleep(0.3)
        shards = {"total": 3, "successful": 2 if mode in ("partial", "missing") else 3, "skipped": 1, "failed": 0}
        if mode == "partial":
            shards |= {"failed": 1, "failures": [{"reason": {"type": "node_disconnected_exception", "reason": "Alice"}}]}
        return self.answer({"timed_out": mode == "timed-out", "_shards": shards,
                            "hits": {"total": {"value": 100, "relation": "eq"}, "hits": [{"_source": {"name": "Alice"}}]}})

    def index(self, body):
        if has("no-index"):
            with open(os.path.join(folder, "no-index"), "rb") as file:
                return self.answer(file.read(), 503)
        if "/_mget" in self.path:
            return self.answer({"docs": [{"found": True} for _ in json.loads(body)["ids"]]})
        if "/_bulk" in self.path:
            return self.answer({"errors": False})
        if "/_doc/" in self.path:
            return self.answer({"result": "created"}, 201)
        name = re.split("[/?]", self.path)[1]
        if self.command == "PUT":
            test_indices.add(name)
        elif self.command == "DELETE":
            test_indices.discard(name)
        return self.answer({"acknowledged": True})

    def handle_request(self):
        me = self.server.node
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        while has(f"paused-{me}"):
            time.sleep(0.02)
        with lock:
            if me not in up or has(f"moved-{me}"):
                return self.hang_up()
            view = view_of(me)
        is_explain = self.path.startswith("/_cluster/allocation/explain")
        if self.command != "GET":
            with open(os.path.join(folder, "explained" if is_explain else "requests"), "a", encoding="utf-8") as out:
                out.write(f"{me} {self.command} {self.path} {body.decode()}\n")
        if has("need-auth") and not self.headers.get("Authorization"):
            return self.answer({"error": {"reason": "missing authentication credentials"}}, 401)
        for status, text in (line.split(" ", 1) for line in said_in("refuses", "").splitlines()):
            if text in f"{self.command} {self.path} {body.decode()}":
                return self.answer({"error": {"reason": "not today"}}, int(status))
        responses, path = json.loads(said_in("responses", "{}")), self.path.split("?")[0]
        is_question = self.command == "GET" or path.endswith("/_has_privileges")
        given = responses.get(me + path, responses.get(path)) if is_question else None
        if isinstance(given, int):
            return self.answer({"error": {"reason": "no"}}, given)
        if given is not None:
            return self.answer(json.dumps(given).encode())  # as it is, whatever the filter
        if as_server.is_blocked(self.path, has_master=view[0], is_booting=view[2] == 0):
            return self.answer(as_server.BLOCKED, 503)
        end = time.monotonic() + as_server.MASTER_TIMEOUT_S
        while as_server.waits_for_master(self.path) and not view_of(me)[0]:
            if me not in up:
                return self.hang_up()
            if time.monotonic() > end:
                return self.answer(as_server.NO_MASTER, 503)
            time.sleep(0.01)
        if is_explain:
            return self.answer(explanation(json.loads(body)["index"]))
        if path.endswith("/_settings") and b"allocation.require" in body:
            with open(os.path.join(folder, "stuck"), "w", encoding="utf-8") as out:
                out.write(path.split("/")[1] if b"nowhere" in body else "")
            return self.answer({"acknowledged": True})
        if path == "/_nodes/shutdown":
            return self.answer({"nodes": []})
        if path == "/_cluster/state/blocks":
            return self.answer({})
        if self.path.startswith("/_cluster/state/routing_table"):
            return self.answer(routing_table(list(test_indices)))
        if self.path.startswith("/_cluster/state"):
            with lock:
                if has("tell"):
                    os.remove(os.path.join(folder, "tell"))
            return self.answer(state(view))
        if self.path.startswith("/_cluster/health"):
            if not view[0] and "local" not in self.path:
                return self.answer(as_server.NO_MASTER, 503)
            return self.answer({"status": said_in("health", "green") if view[0] else "red", "number_of_nodes": len(view[3]),
                                "number_of_data_nodes": sum("data" in roles[name] for name, _ in view[3])})
        if self.path.startswith("/_nodes/_local"):
            if self.path.startswith("/_nodes/_local/jvm"):
                with open(os.path.join(folder, "described"), "a", encoding="utf-8") as out:
                    out.write(f"{me}\n")
            return self.answer(self.about(me))
        if self.path.startswith("/_nodes/stats/indices"):
            return self.answer({"_nodes": {"failed": 0},
                                "nodes": {f"id-{name}": shard_stats(name) for name in reached_by(me)}})
        if path == "/_cat/recovery":
            return self.answer(json.dumps(recoveries()).encode())
        if self.path.startswith("/_nodes/stats/fs"):
            mounts = json.loads(said_in("disks", "{}"))
            return self.answer({"nodes": {f"id-{name}": {"name": name, "host": "127.0.0.1", "fs": {"data": [
                {"mount": mounts.get(name, f"/srv/{name} (/dev/{name})"), "type": "ext4",
                 "total_in_bytes": 100 << 30, "available_in_bytes": 60 << 30}]}} for name in reached_by(me)}})
        if self.path.startswith("/_nodes/settings"):
            return self.answer({"nodes": {f"id-{name}": info(name) for name in reached_by(me)}})
        if some := re.match("/_nodes/(?:([^/]+)/)?stats/jvm", self.path):
            names = [name for name in reached_by(me) if some[1] in (None, name + said_in("surname", ""))]
            return self.answer({"nodes": {f"id-{name}": {"name": name + said_in("surname", ""), "jvm": {
                "uptime_in_millis": time.time_ns() // 10**6 - started_ms[name]}} for name in names}})
        if self.path.startswith("/_nodes/http"):
            return self.answer({"cluster_name": "sim", "nodes": {
                f"id-{name}": {"name": name, "version": version_shown(), "build_flavor": "default", "host": "127.0.0.1",
                               "ip": ip_of(name),
                               "roles": roles[name], "http": {"publish_address": addresses[name]}}
                for name in reached_by(me)}})
        if self.path.startswith("/_cluster/settings"):
            if self.command == "PUT":
                return self.change_settings(body)
            if "no_master_block" in self.path:
                return self.answer({"defaults": {"cluster": {"no_master_block": said_in("block", "write")}}})
            if "filter_path=*.cluster.routing.allocation.enable" in self.path:
                return self.answer(allocation())
            if AWARENESS in self.path:
                return self.answer(awareness())
            if "fault_detection" in self.path:
                return self.answer(checks())
            has_defaults = "include_defaults" in self.path and has("defaults")
            return self.answer({"persistent": settings, "transient": json.loads(said_in("transient", "{}")),
                                **({"defaults": json.loads(said_in("defaults", ""))} if has_defaults else {})})
        if self.path.startswith("/_cluster/voting_config_exclusions"):
            return self.answer(b"")
        if path.endswith("/_search"):
            return self.search(me)
        if self.path.startswith("/rejoin-drill-"):
            return self.index(body)
        return self.answer({"error": "no handler"}, 400)

    do_GET = do_PUT = do_POST = do_DELETE = handle_request


def make_plan(urls):
    service = os.path.join(os.path.dirname(os.path.abspath(__file__)), "sim_service")
    return json.dumps({
        "schema": 1, "study": {"name": "sim"},
        "cluster": {"driver": "command", "sizes": {len(eligible): {"hosts": urls}},
                    "command": {key: [service, folder, verb, "{node}"]
                                for key, verb in (("stop", "stop"), ("start", "start"), ("status", "pid"))}},
        "factors": {"fault": "stop"}, "trials": 1, "warmup": 0,
        "limits": {"gate": "60s", "reelection": "60s", "rejoin": "60s"},
        "pause": {"between": "0s", "jitter": "10ms", "hold": "500ms"},
        "poll": {"fast": "20ms", "rejoin": "50ms", "idle": "100ms", "timeout": "20s"}}, indent=1)


def main():
    urls = []
    show(names)
    for name in names:
        begin_life(name)
        with open(os.path.join(folder, f"up-{name}"), "w", encoding="utf-8"):
            pass
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.node, server.daemon_threads = name, True
        addresses[name] = f"127.0.0.1:{server.server_port}"
        urls.append("http://" + addresses[name])
        threading.Thread(target=server.serve_forever, daemon=True).start()
        transport = socketserver.TCPServer(("127.0.0.1", 0), TransportHandler)
        transport.node = name
        transport_addresses[name] = f"127.0.0.1:{transport.server_address[1]}"
        threading.Thread(target=transport.serve_forever, daemon=True).start()
    with open(os.path.join(folder, "plan.tmp"), "w", encoding="utf-8") as out:
        out.write(make_plan(urls))
    os.rename(os.path.join(folder, "plan.tmp"), os.path.join(folder, "plan.yml"))
    follow()


main()
