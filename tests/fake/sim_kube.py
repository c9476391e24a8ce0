#!/usr/bin/env python3
"""The API of Kubernetes, whose pods are the nodes of sim_cluster.py: sim_kube.py FOLDER SOCKET

It answers as Kubernetes 1.34 does, event by event: a deleted pod first only has a deletionTimestamp, ends, is gone, and
another one of its name takes its place. SOCKET.log, or $KUBE_LOG, notes each deletion. Files in FOLDER steer it, and may come and go:

    hook       a deleted pod goes on for as many seconds as this file says before its node is asked to end
    held       and after that, for as long as this file is there
    pending    the pod that takes its place finds no machine
    forbidden  the account may not delete pods
    twist      JSON that is merged into a pod, by its name or "*": {"n3": {"metadata": {"deletionTimestamp": "..."}}}
    revision   the revision of the StatefulSet's template, if it is not that of the pods
    cordoned   the machine takes no pods
    narrow     the account may not get StatefulSets, machines or EndpointSlices
    busy       the next deletion gets 429, and removes this file
    timeout    a deletion gets 504 and makes FOLDER/timed-out; it is carried out after as many seconds as this file says
    restarts   a folder with a file for each time that a container was started again
    seen-NAME  is made whenever that pod has been read
"""
import copy
import http.server
import json
import os
import re
import socketserver
import sys
import threading
import time

folder, path = sys.argv[1:3]
lock = threading.Lock()


def has(name):
    return os.path.exists(os.path.join(folder, name))


def read(name, default):
    if not has(name):
        return default
    with open(os.path.join(folder, name), encoding="utf-8") as file:
        return file.read().strip()


def merge(into, more):
    for key, value in more.items():
        if isinstance(value, dict) and isinstance(into.get(key), dict):
            merge(into[key], value)
        else:
            into[key] = value
    return into


def utc(seconds=None):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


def make_pod(name, life, started=None):
    state = {"running": {"startedAt": utc(started)}} if started or has(f"up-{name}") else {}
    return {"kind": "Pod", "apiVersion": "v1",
            "metadata": {"name": name, "namespace": "logs", "uid": f"uid-{name}-{life}",
                         "labels": {"controller-revision-hash": "n-1"},
                         "ownerReferences": [{"kind": "StatefulSet", "name": "n"}]},
            "spec": {"hostname": name, "subdomain": "es", "terminationGracePeriodSeconds": 30,
                     "nodeName": "worker",
                     "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": f"data-{name}"}}],
                     "containers": [{"name": "elasticsearch", "volumeMounts": [{"name": "data", "mountPath": "/srv"}]}]},
            "status": {"phase": "Running" if state else "Pending",
                       "conditions": [{"type": "PodScheduled", "status": "True" if state else "False",
                                       "message": "0/1 nodes are available: 1 node(s) were unschedulable"}],
                       "containerStatuses": [{"name": "elasticsearch", "restartCount": 0, "state": state}]}}


def status(code, reason, message):
    return code, {"kind": "Status", "status": "Failure", "reason": reason, "code": code, "message": message}


def replace(name, life):
    """What follows a deletion."""
    hook = os.path.join(folder, "hook")
    if os.path.exists(hook):
        with open(hook, encoding="utf-8") as file:
            time.sleep(float(file.read()))
    while has("held"):
        time.sleep(0.02)
    os.remove(os.path.join(folder, f"up-{name}"))
    with lock:
        pods[name]["status"].update({"phase": "Failed"})
        pods[name]["status"]["containerStatuses"][0]["state"] = {"terminated": {"exitCode": 143, "reason": "Error"}}
    time.sleep(0.2)
    with lock:
        del pods[name]
    time.sleep(0.05)
    with lock:
        pods[name] = make_pod(name, life + 1)
    while has("pending"):
        time.sleep(0.02)
    time.sleep(0.2)
    with open(os.path.join(folder, f"up-{name}"), "w", encoding="utf-8"):
        pass
    with lock:
        pods[name] = make_pod(name, life + 1)


def delete(name, body):
    pod = pods.get(name)
    if not pod:
        return status(404, "NotFound", f'pods "{name}" not found')
    uid = pod["metadata"]["uid"]
    if json.loads(body or b"{}").get("preconditions", {}).get("uid", uid) != uid:
        return status(409, "Conflict", f"the UID in the precondition does not match the UID in record ({uid})")
    if "deletionTimestamp" not in pod["metadata"]:
        with open(os.environ.get("KUBE_LOG", f"{path}.log"), "a", encoding="utf-8") as log:
            log.write(f"delete {name}\n")
        pod["metadata"].update({"deletionTimestamp": utc(time.time() + 30), "deletionGracePeriodSeconds": 30})
        threading.Thread(target=replace, args=(name, int(uid.rsplit("-", 1)[1])), daemon=True).start()
    return 200, pod


def shown(name):
    container = pods[name]["spec"]["containers"][0]
    container["lifecycle"] = {"preStop": {"exec": {"command": ["sleep"]}}} if has("hook") else {}
    twist = json.loads(read("twist", "{}"))
    pod = copy.deepcopy(pods[name])
    pod["status"]["conditions"].append({"type": "Ready", "status": str(pod["status"]["phase"] == "Running")})
    return merge(merge(pod, twist.get("*", {})), twist.get(name, {}))


def endpoint_slices(query):
    """The Service search in the namespace logs has all pods, in no particular order."""
    if has("narrow"):
        return status(403, "Forbidden", "endpointslices.discovery.k8s.io is forbidden")
    one = {"addressType": "IPv4", "ports": [{"name": "transport", "port": 9300}, {"name": "http", "port": 9200}],
           "endpoints": [{"targetRef": {"kind": "Pod", "name": name, "namespace": "logs"}} for name in reversed(pods)]}
    is_known = query.endswith("/logs/endpointslices?labelSelector=kubernetes.io/service-name=search")
    return 200, {"kind": "EndpointSliceList", "items": [one] if is_known else []}


def delete_late(name, body):
    with lock:
        delete(name, body)


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *args):
        pass

    def answer(self, code, body):
        data = body if isinstance(body, bytes) else json.dumps(body).encode()
        self.send_response(code)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def do_GET(self):
        if self.path == "/version":
            return self.answer(200, {"gitVersion": "v1.34.4"})
        if re.search("/(statefulsets|nodes)/", self.path) and has("narrow"):
            return self.answer(*status(403, "Forbidden", "forbidden"))
        if self.path.endswith("/statefulsets/n"):
            return self.answer(200, {"kind": "StatefulSet", "status": {"updateRevision": read("revision", "n-1")}})
        if self.path == "/api/v1/nodes/worker":
            return self.answer(200, {"kind": "Node", "spec": {"unschedulable": has("cordoned")}})
        if "/endpointslices?" in self.path:
            return self.answer(*endpoint_slices(self.path))
        selected = re.search(r"fieldSelector=(metadata|status)\.(name|podIP)=([^&]+)", self.path)
        with lock:
            if selected:
                items = [pod for pod in map(shown, pods) if pod[selected[1]].get(selected[2]) == selected[3]]
                return self.answer(200, {"kind": "PodList", "items": items})
            name = self.path.split("?")[0].split("/")[6:]
            if name[1:] == ["log"]:
                return self.answer(200, b"")
            if name and name[0] in pods:
                container = pods[name[0]]["status"]["containerStatuses"][0]
                container["restartCount"] = len(os.listdir(folder + "/restarts")) if has("restarts") else 0
                pod = shown(name[0])
                open(os.path.join(folder, "seen-" + name[0]), "w", encoding="utf-8").close()
                return self.answer(200, pod)
        return self.answer(*status(404, "NotFound", "not found"))

    def do_DELETE(self):
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        name = self.path.split("/")[6]
        if has("busy"):
            os.remove(os.path.join(folder, "busy"))
            return self.answer(*status(429, "TooManyRequests", "Too many requests, please try again later."))
        if has("timeout"):
            threading.Timer(float(read("timeout", "")), delete_late, (name, body)).start()
            open(os.path.join(folder, "timed-out"), "w", encoding="utf-8").close()
            return self.answer(*status(504, "Timeout", "Timeout: request did not complete within the allotted timeout"))
        with lock:
            return self.answer(*delete(name, body))

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length") or 0))
        self.answer(201, {"status": {"allowed": not has("forbidden")}})


class Server(socketserver.ThreadingUnixStreamServer):
    daemon_threads = True
    request_queue_size = 64


pods = {name[3:]: make_pod(name[3:], 1, os.stat(os.path.join(folder, "plan.yml")).st_mtime)
        for name in sorted(os.listdir(folder)) if name.startswith("up-")}
with Server(path + "~", Handler) as server:
    os.rename(path + "~", path)  # tests wait for this file, so it must already accept connections
    server.serve_forever()
