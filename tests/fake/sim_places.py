#!/usr/bin/env python3
"""Gives the nodes of sim_cluster.py the places that they have in an installation: sim_places.py FOLDER SCENARIO

Run it in a network namespace in which 10.77.0.0/24 is local. Node number i has the address NETWORK.(10 + i), and
listens on its port 9200 if that is local. SCENARIO is JSON, and all its keys are optional:

    network   "10.77.0"
    cert      PEM file with a key and a certificate, for all ports; {name} stands for the node's
    node      what every node says of itself besides, with {name} and {ip} filled in; null removes a member
    also      more places, {"127.0.0.1:9200": "n1"}; with null instead of a name, the nodes take turns to answer there

FOLDER/places appears when all listen. A file FOLDER/forward-PORT with a node's name or address makes that node answer
on 127.0.0.1:PORT, and is then removed. FOLDER/secrets gets the place of each request with credentials.
"""
import glob
import http.client
import http.server
import itertools
import json
import ssl
import sys
import threading
import time
from pathlib import Path

import as_server

folder, scenario = Path(sys.argv[1]), json.loads(sys.argv[2])
urls = json.loads((folder / "plan.yml").read_text())["cluster"]["sizes"]["3"]["hosts"]
names = sorted(path.name[3:] for path in folder.glob("up-*"))
ips = {name: f"{scenario.get('network', '10.77.0')}.{11 + i}" for i, name in enumerate(names)}
turns = itertools.cycle(names)


def describe(name, node):
    usual = {"ip": "{ip}", "host": "{ip}", "build_type": "deb", "http": {"publish_address": "{ip}:9200"}}
    text = json.dumps(usual | scenario.get("node", {})).replace("{name}", name).replace("{ip}", ips[name])
    return {key: value for key, value in (node | json.loads(text)).items() if value is not None}


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version, wbufsize = "HTTP/1.1", -1

    def log_message(self, *args):
        pass

    def pass_on(self):
        if self.headers["Authorization"]:
            with open(folder / "secrets", "a", encoding="utf-8") as out:
                print(self.server.server_address[0], file=out)
        link = http.client.HTTPConnection(urls[names.index(self.server.node or next(turns))].removeprefix("http://"))
        link.request(self.command, self.path, self.rfile.read(int(self.headers["Content-Length"] or 0)), self.headers)
        response = link.getresponse()
        data = response.read()
        link.close()
        if response.status == 200 and self.path.startswith(("/_nodes/http", "/_nodes/_local/jvm")):
            answer = json.loads(data)
            answer["nodes"] = {key: describe(key[3:], node) for key, node in answer["nodes"].items()}
            data = json.dumps(as_server.filtered(answer, self.path)).encode()
        self.send_response(response.status)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_PUT = do_POST = pass_on


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 64

    def server_bind(self):
        """HTTPServer would look up the name of the address."""
        self.socket.bind(self.server_address)

    def handle_error(self, *args):
        pass


def listen(place, name):
    address, port = place.split(":")
    server = Server((address, int(port)), Handler)
    server.node = name
    if "cert" in scenario:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(scenario["cert"].format(name=name))
        server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()


places = {f"{ip}:9200": name for name, ip in ips.items() if ip.startswith("10.77.0.")}
for each in (places | scenario.get("also", {})).items():
    listen(*each)
(folder / "places").touch()
while True:
    for request in map(Path, glob.glob(f"{folder}/forward-*")):
        if target := request.read_text().strip():
            listen(f"127.0.0.1:{request.name[8:]}", next(name for name in names if target in (name, ips[name])))
            request.unlink()
    time.sleep(0.02)
