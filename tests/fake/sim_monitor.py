#!/usr/bin/env python3
"""Prometheus, Alertmanager and a web shop on one loopback port: sim_monitor.py FOLDER

It answers /api/v1/alerts, /api/v2/alerts and /shop, each also behind any prefix. Behind /api/prometheus/grafana it
answers as Grafana does, and behind /thanos as Thanos Ruler. FOLDER is made before. FOLDER/url gets its address once it
listens, and FOLDER/requests the path and the Authorization header of each request. It ends when it is killed or FOLDER
is gone. Files in FOLDER steer it, and may come and go:

    alerts     a JSON list: [{"labels": {"alertname": "NodeDown"}, "unless": "/sim/up-n1", "for": 0.2}]
                 state    firing (the default), pending, silenced, inhibited, or one of Grafana's, such as NoData
                 while    the alert needs this file; unless: it needs this file to be missing
                 for      seconds for which it is pending first
                 delay    seconds by which its begin and its end are late
                 keep     seconds for which it goes on firing
    mode       what goes wrong with the alerts, always ("hang") or at times ("hang unless FILE", "503 while FILE"):
                 hang, down, login, redirect, nonsense, cut, endless, or an HTTP status
    shop-mode  the same for /shop
    body       what the alerts are answered with, byte for byte
    need-auth  401 unless the Authorization header is what this file says
"""
import contextlib
import http.server
import json
import os
import socket
import sys
import threading
import time

folder = sys.argv[1]
listed = []  # (labels, state) of the alerts that are active now


def said_in(name, otherwise):
    try:
        with open(os.path.join(folder, name), encoding="utf-8") as file:
            return file.read().strip() or otherwise
    except FileNotFoundError:
        return otherwise


def holds(condition):
    if "while" in condition and not os.path.exists(condition["while"]):
        return False
    return "unless" not in condition or not os.path.exists(condition["unless"])


def mode_in(name):
    mode, *condition = said_in(name, "ok").split(maxsplit=2)
    return mode if holds(dict([condition] if condition else [])) else "ok"


def state_of(rule, stretches, now):
    """Each stretch is [begin, end] of a time in which the rule's condition held. None: the alert is not active."""
    now -= rule.get("delay", 0)
    for begin, end in stretches:
        if begin <= now <= end + rule.get("keep", 0):
            return "pending" if now < begin + rule.get("for", 0) else rule.get("state", "firing")
    return None


def evaluate_rules():
    global listed
    text, rules, history = None, [], {}
    while os.path.isdir(folder):
        latest, now, active = said_in("alerts", "[]"), time.monotonic(), []
        if latest != text:
            with contextlib.suppress(ValueError):  # The file is still being written.
                text, rules = latest, json.loads(latest)
        for number, rule in enumerate(rules):
            stretches = history.setdefault(number, [])
            is_open = bool(stretches) and stretches[-1][1] == float("inf")
            if holds(rule) and not is_open:
                stretches.append([now, float("inf")])
            elif is_open and not holds(rule):
                stretches[-1][1] = now
            if state := state_of(rule, stretches, now):
                active.append((rule["labels"], state))
        listed = active
        time.sleep(0.01)


def prometheus_answer():
    """Prometheus knows nothing of silences."""
    return {"status": "success", "data": {"alerts": [
        {"labels": labels, "annotations": {}, "state": "pending" if state == "pending" else "firing",
         "activeAt": "2026-01-01T00:00:00Z", "value": "1e+00"} for labels, state in listed]}}


def thanos_answer():
    """The key has a capital, and an empty list is null."""
    return {"status": "success", "data": {"Alerts": prometheus_answer()["data"]["alerts"] or None}}


def grafana_answer():
    """Grafana also lists the rules that are not active."""
    words = {"firing": "Alerting", "silenced": "Alerting", "inhibited": "Alerting", "pending": "Pending"}
    return {"status": "success", "data": {"alerts": [
        {"labels": labels, "annotations": {}, "state": words.get(state, state), "activeAt": "2026-01-01T00:00:00Z",
         "value": ""} for labels, state in [({"alertname": "Quiet"}, "Normal"), *listed]]}}


def alertmanager_answer():
    """Alertmanager never hears of pending alerts."""
    return [{"annotations": {}, "receivers": [{"name": "pager"}], "startsAt": "2026-01-01T00:00:00.000Z",
             "status": {"inhibitedBy": ["1"] * (state == "inhibited"), "silencedBy": ["1"] * (state == "silenced"),
                        "state": "active" if state == "firing" else "suppressed"},
             "labels": labels} for labels, state in listed if state != "pending"]


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def log_message(self, *args):
        pass

    def answer(self, body, status=200, **headers):
        self.send_response(status)
        for name, value in ({"Content-Length": len(body)} | headers).items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(body)

    def hang_up(self):
        self.connection.shutdown(socket.SHUT_RDWR)
        self.close_connection = True

    def answer_in_mode(self, body, mode_file):
        while (mode := mode_in(mode_file)) == "hang":
            time.sleep(0.02)
        if mode == "ok":
            self.answer(body())
        elif mode == "down":
            self.hang_up()
        elif mode == "login":
            self.answer(b"<!DOCTYPE html>\n<html><body>Sign in</body></html>\n")
        elif mode == "redirect":
            self.answer(b"", 302, Location=f"{said_in('url', '')}/login?token=t0ken")
        elif mode == "nonsense":
            self.answer(b'{"status":"success","data":{}}')
        elif mode == "cut":
            self.answer(b'{"status":"success","data":{"alerts":[', **{"Content-Length": 1000})
            self.hang_up()
        elif mode == "endless":
            self.answer(b"", **{"Content-Length": 1 << 40})
            while True:
                self.wfile.write(b" " * 65536)
        else:
            self.answer(b"no\n", int(mode))

    def alerts(self, path):
        with contextlib.suppress(FileNotFoundError), open(os.path.join(folder, "body"), "rb") as file:
            return file.read()
        if path.startswith("/api/prometheus/grafana/"):
            return json.dumps(grafana_answer()).encode()
        if path.startswith("/thanos/"):
            return json.dumps(thanos_answer()).encode()
        return json.dumps(prometheus_answer() if "/v1/" in path else alertmanager_answer()).encode()

    def do_GET(self):
        path, credentials = self.path.split("?")[0], self.headers.get("Authorization", "")
        with open(os.path.join(folder, "requests"), "a", encoding="utf-8") as out:
            out.write(f"{self.path} {credentials}".strip() + "\n")
        with contextlib.suppress(OSError):  # The client has given up.
            if path.endswith("/shop"):
                self.answer_in_mode(lambda: b"open\n", "shop-mode")
            elif said_in("need-auth", credentials) != credentials:
                self.answer(b"Unauthorized\n", 401)
            elif path.endswith(("/api/v1/alerts", "/api/v2/alerts")):
                self.answer_in_mode(lambda: self.alerts(path), "mode")
            else:
                self.answer(b"404 page not found\n", 404)


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 128

    def handle_error(self, request, client_address):
        if not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(request, client_address)


def main():
    server = Server(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    with open(os.path.join(folder, "url.tmp"), "w", encoding="utf-8") as out:
        out.write(f"http://127.0.0.1:{server.server_port}\n")
    os.rename(os.path.join(folder, "url.tmp"), os.path.join(folder, "url"))
    evaluate_rules()


main()
