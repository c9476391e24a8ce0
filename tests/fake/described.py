#!/usr/bin/env python3
"""A cluster that only describes itself: described.py FOLDER NODES

For 'rejoin init', which asks and never acts. NODES is a JSON object: name -> what is special about the node. All keys
may be left out:

    at         the address that it listens on (127.0.0.1)
    answers    false: it is listed, but listens nowhere; a text: it answers as that node, as a load balancer does
    hidden     true: no node lists it
    publish    the host that it publishes to clients, "NAME/IP" or "IP" (what it listens on); null: it hides it
    ip, host   what it says about itself (what it listens on)
    build      its build_type ("deb")
    pid        of its JVM (4711)
    group      the control group of its process; without it the node does not tell
    home, logs its path.home and path.logs
    attributes {}
    cert       PEM file with its key and certificate: it uses TLS
    says       [status, {header: value}, body]: the answer to everything, as that of a proxy
    delay_s    how long it takes to respond (0)
    voters     more ids that vote, but are not listed

FOLDER gets a file NAME with the port of each node, `ready` when all listen, and `secrets`: a line "NAME PATH" for each
request with credentials. If it has `mark`, a drill is marked as running.
"""
import http.server
import json
import os
import socket
import ssl
import sys
import threading
import time

import as_server

folder, nodes = sys.argv[1], json.loads(sys.argv[2])
ports = {}


def about(name):
    node = nodes[name]
    at = node.get("at", "127.0.0.1")
    told = {"name": name, "version": "8.19.0", "build_type": node.get("build", "deb"), "roles": ["master", "data"],
            "ip": node.get("ip", at), "host": node.get("host", at), "attributes": node.get("attributes", {}),
            "jvm": {"pid": node.get("pid", 4711)}}
    if node.get("product") != "opensearch":
        told["build_flavor"] = "default"
    if paths := {key: node[key] for key in ("home", "logs") if key in node}:
        told["settings"] = {"path": paths}
    publish = node.get("publish", f"[{at}]" if ":" in at else at)
    if publish:
        told["http"] = {"publish_address": f"{publish}:{ports.get(name, 9)}"}
    return told


def stats():
    return {f"id-{name}": {"name": name, "os": {"cgroup": {"cpu": {"control_group": node["group"]}}}}
            for name, node in nodes.items() if "group" in node}


def state():
    ids = [f"id-{name}" for name in nodes if "hidden" not in nodes[name]] + sum((node.get("voters", []) for node in nodes.values()), [])
    return {"metadata": {"cluster_coordination": {"last_committed_config": ids}}}


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *args):
        pass

    def answer(self, status, headers, data):
        self.send_response(status)
        for key, value in headers.items():
            self.send_header(key, value)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def do_GET(self):
        name, path = self.server.node, self.path.split("?")[0]
        if self.headers["Authorization"]:
            with open(f"{folder}/secrets", "a", encoding="utf-8") as out:
                out.write(f"{name} {path}\n")
        time.sleep(nodes[name].get("delay_s", 0))
        if "says" in nodes[name]:
            status, headers, body = nodes[name]["says"]
            return self.answer(status, headers, body.encode())
        if path in ("/_nodes/http,jvm", "/_nodes/settings"):
            told = {"cluster_name": nodes[name].get("cluster", "described"),
                    "nodes": {f"id-{each}": about(each) for each in nodes if "hidden" not in nodes[each]}}
        elif path.startswith("/_nodes/_local"):
            who = nodes[name].get("answers", name)
            told = {"nodes": {f"id-{who}": about(who)}}
        elif path == "/_nodes/stats/os":
            told = {"nodes": stats()}
        elif path.startswith("/_cluster/state"):
            told = {"cluster_uuid": "described", **state()}
        elif path.startswith("/_cluster/settings"):
            told = {"persistent": {"cluster.metadata.rejoin.x": "x session 1"} if os.path.exists(f"{folder}/mark") else {}}
        else:
            return self.answer(400, {}, b'{"error": "no handler"}')
        return self.answer(200, {}, json.dumps(as_server.filtered(told, self.path)).encode())


def listen(name):
    address = nodes[name].get("at", "127.0.0.1")
    http.server.ThreadingHTTPServer.address_family = socket.AF_INET6 if ":" in address else socket.AF_INET
    server = http.server.ThreadingHTTPServer((address, 0), Handler)
    server.node, server.daemon_threads = name, True
    if "cert" in nodes[name]:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(nodes[name]["cert"])
        server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_port


for each in nodes:
    if nodes[each].get("answers", True):
        ports[each] = listen(each)
for each in [*ports, "ready"]:
    with open(f"{folder}/{each}", "w", encoding="utf-8") as file:
        file.write(str(ports.get(each, "")))
threading.Event().wait()
