#!/usr/bin/env python3
"""A Docker engine whose containers are the nodes of sim_cluster.py: sim_engine.py FOLDER SOCKET CONTAINER...

A CONTAINER is NAME=NODE[@ADDRESS],SETTING=VALUE,... Stopping, pausing and starting it does the same to that node of the cluster in FOLDER; without
NODE, it is a container that has nothing to do with it. Settings are in its environment; one that begins with @ is a label.
All were started with the cluster. Without an address of its own, one uses the machine's network; with one, it is in the networks bridge and lab, and
a node whose container is in neither is down. SOCKET.log notes what was done, such as "stop es1". Once that is as many lines as SOCKET.stall says,
no request is answered any more, though it is carried out, until that file is gone.

With the ADDRESS "free", a container gets the lowest free address of 172.18.0.0/24 at each start, as a real one does. Port
9200 of that address then leads to its node. Use that only in a network namespace whose loopback has these addresses.
"""
import http.server
import json
import os
import select
import socket
import socketserver
import sys
import threading
import time

folder, path = sys.argv[1:3]
changed = threading.Condition()


def utc(seconds=None):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


def make_container(text):
    (name, node), *settings = [part.split("=", 1) for part in text.split(",")]
    node, _, address = node.partition("@")
    is_up = not node or os.path.exists(os.path.join(folder, f"up-{node}"))
    return name, {
        "Id": f"id-{name}", "Name": f"/{name}", "node": node, "addresses": {"bridge": address, "lab": "10.9.0.7"},
        "State": {"Running": is_up, "StartedAt": utc(os.stat(os.path.join(folder, "plan.yml")).st_mtime),
                  "FinishedAt": utc()},
        "HostConfig": {"NetworkMode": "bridge" if address else "host"},
        "NetworkSettings": {"Networks": {
            "bridge": {"IPAMConfig": None, "Aliases": None, "IPAddress": address},
            "lab": {"IPAMConfig": {"IPv4Address": "10.9.0.7"}, "Aliases": [name, "db"], "IPAddress": "10.9.0.7"}} if address else {}},
        "Config": {"Env": [f"{key}={value}" for key, value in settings if key[0] != "@"],
                   "Labels": {key[1:]: value for key, value in settings if key[0] == "@"}}}


def address_of(container):
    return container["NetworkSettings"]["Networks"]["bridge"]["IPAddress"]


def hand_out_address(container):
    taken = {address_of(each) for each in containers.values() if each["addresses"]["bridge"] == "free"}
    free = (f"172.18.0.{i}" for i in range(2, 255) if f"172.18.0.{i}" not in taken)
    address = next(free) if container["State"]["Running"] else ""
    container["NetworkSettings"]["Networks"] = {"bridge": {"IPAddress": address}}
    if address and container["node"]:
        with open(os.path.join(folder, f"ip-{container['node']}"), "w", encoding="utf-8") as file:
            file.write(address)


class Bridge(socketserver.BaseRequestHandler):
    """Passes a connection on to the node whose container has the address that it was made to."""

    def find_port(self):
        with open(os.path.join(folder, "plan.yml"), encoding="utf-8") as file:
            urls = json.load(file)["cluster"]["sizes"].popitem()[1]["hosts"]
        for container in containers.values():
            if container["node"] and address_of(container) == self.request.getsockname()[0]:
                return int(urls[int(container["node"][1:]) - 1].rsplit(":", 1)[1])
        return None

    def handle(self):
        port = self.find_port()
        if not port:
            return
        with socket.create_connection(("127.0.0.1", port)) as node:
            other = {node: self.request, self.request: node}
            while self.find_port() == port:
                for end in select.select(list(other), [], [], 0.1)[0]:
                    data = end.recv(1 << 16)
                    if not data:
                        return
                    other[end].sendall(data)


def open_bridge():
    for container in containers.values():
        hand_out_address(container)
    socketserver.ThreadingTCPServer.daemon_threads = True
    socketserver.ThreadingTCPServer.request_queue_size = 64
    bridge = socketserver.ThreadingTCPServer(("0.0.0.0", 9200), Bridge)
    threading.Thread(target=bridge.serve_forever, daemon=True).start()


def show(container):
    """Whether others reach the node."""
    if not container["node"]:
        return
    up = os.path.join(folder, f"up-{container['node']}")
    is_reached = container["HostConfig"]["NetworkMode"] == "host" or container["NetworkSettings"]["Networks"]
    if container["State"]["Running"] and is_reached:
        with open(up, "w", encoding="utf-8"):
            pass
    elif os.path.exists(up):
        os.remove(up)


def change(container, running):
    """Returns False if the container was like that before."""
    state = container["State"]
    with changed:
        if state["Running"] == running:
            return False
        state.update({"Running": running, "StartedAt" if running else "FinishedAt": utc()})
        if container["addresses"]["bridge"] == "free":
            hand_out_address(container)
        show(container)
        changed.notify_all()
        return True


def pause(container, paused):
    """Returns False if the container was like that before."""
    with changed:
        if container["State"].get("Paused", False) == paused:
            return False
        container["State"]["Paused"] = paused
        file = os.path.join(folder, f"paused-{container['node']}")
        if paused:
            with open(file, "w", encoding="utf-8"):
                pass
        else:
            os.remove(file)
        return True


def note(line):
    with changed:
        with open(f"{path}.log", "a", encoding="utf-8") as log:
            log.write(f"{line}\n")
        with open(f"{path}.log", encoding="utf-8") as log:
            return len(log.readlines())


def stall(n_lines):
    """Waits while SOCKET.stall names no more lines than there are."""
    while True:
        try:
            with open(f"{path}.stall", encoding="utf-8") as file:
                if n_lines < int(file.read()):
                    return
        except FileNotFoundError:
            return
        time.sleep(0.01)


def join(network, verb, asked):
    """Returns False if the container is in the network already, or is not."""
    container = containers[asked["Container"].removeprefix("id-")]
    networks = container["NetworkSettings"]["Networks"]
    with changed:
        if (network in networks) == (verb == "connect"):
            return False
        if verb == "connect":
            networks[network] = {"IPAMConfig": None, "Aliases": None, "IPAddress": container["addresses"][network]} | asked["EndpointConfig"]
        else:
            del networks[network]
        show(container)
        return True


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *args):
        pass

    def answer(self, status, body=None):
        data = b"" if body is None else json.dumps(body).encode()
        self.send_response(status)
        if status not in (204, 304):
            self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        if data:
            self.wfile.write(data)

    def do_GET(self):
        parts = self.path.split("?")[0].split("/")[1:]
        if parts == ["version"]:
            return self.answer(200, {"ApiVersion": "1.41", "MinAPIVersion": "1.12"})
        if parts[1] == "volumes":
            return self.answer(200, {"Volumes": list(volumes.values())})
        if parts[2] == "json":
            return self.answer(200, [{"Id": container["Id"]} for container in containers.values()])
        container = containers.get(parts[2].removeprefix("id-"))
        if parts[3] == "logs":
            return self.answer(200)
        if not container:
            return self.answer(404, {"message": f"No such container: {parts[2]}"})
        return self.answer(200, container)

    def do_POST(self):
        kind, name, *verb = self.path.split("?")[0].split("/")[2:]
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if kind == "volumes":
            asked = json.loads(body)
            stall(note("note"))
            return self.answer(201, volumes.setdefault(asked["Name"], asked))
        verb = verb[0]
        if kind == "networks":
            asked = json.loads(body)
            worked = join(name, verb, asked)
            stall(note(f"{verb} {name}"))
            return self.answer(200 if worked else 403, {"message": f"cannot {verb}"})
        name = name.removeprefix("id-")
        container = containers[name]
        if verb == "wait":
            with changed:
                changed.wait_for(lambda: not container["State"]["Running"])
            return self.answer(200, {"StatusCode": 143})
        if verb in ("pause", "unpause"):
            worked = pause(container, verb == "pause")
            stall(note(f"{verb} {name}"))
            if worked:
                return self.answer(204)
            return self.answer(409, {"message": f"Container {name} is {'already' if verb == 'pause' else 'not'} paused"})
        worked = change(container, verb == "start")
        stall(note(f"{verb} {name}"))
        return self.answer(204 if worked else 304)

    def do_DELETE(self):
        volumes.pop(self.path.split("/")[3], None)
        stall(note("forget"))
        return self.answer(204)


class Server(socketserver.ThreadingUnixStreamServer):
    daemon_threads = True
    request_queue_size = 64


volumes = {}
containers = dict(map(make_container, sys.argv[3:]))
if any(container["addresses"]["bridge"] == "free" for container in containers.values()):
    open_bridge()
with Server(path, Handler) as server:
    server.serve_forever()
