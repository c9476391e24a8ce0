#!/usr/bin/env python3
"""logs_layouts.py FOLDER: writes the log of one election in every layout that people have, one file each."""
import bz2
import gzip
import json
import lzma
import os
import re
import sys
import tarfile
import zipfile

folder = sys.argv[1]
ES, OS = "org.elasticsearch.cluster.", "org.opensearch.cluster."


def node(name):
    return f"{{{name}}}{{id-{name}}}{{eph}}{{192.0.2.1}}{{192.0.2.1:9300}}{{dm}}"


# time, logger, message, lines below it
ENTRIES = [
    ("2026-03-04T10:00:00.000", "o.e.n.Node", "started", []),
    ("2026-03-04T10:15:22.479", "o.o.c.c.Coordinator", f"cluster-manager node [{node('b')}] failed, restarting discovery",
     [f"org.opensearch.OpenSearchException: node [{node('b')}] failed [3] consecutive checks", "\tat a.B.c(B.java:1)"]),
    ("2026-03-04T10:15:22.481", "o.o.c.s.ClusterApplierService",
     f"cluster-manager node changed {{previous [{node('b')}], current []}}, term: 7, version: 40, "
     "reason: becoming candidate: onLeaderFailure", []),
    ("2026-03-04T10:15:23.981", "o.o.c.s.ClusterApplierService",
     f"cluster-manager node changed {{previous [], current [{node('c')}]}}, term: 9, version: 41, "
     f"reason: ApplyCommitRequest{{term=9, version=41, sourceNode={node('c')}}}", []),
    ("2026-03-04T10:20:00.000", "o.e.n.Node", "and so on", []),
]


def plain(entry):
    time, logger, message, below = entry
    return [f"[{time.replace('.', ',')}][INFO ][{logger:25}] [a] {message}"] + below


def ecs(entry):
    time, logger, message, below = entry
    fields = {"@timestamp": time + "Z", "log.level": "INFO", "message": message, "log.logger": logger,
              "elasticsearch.node.name": "a"}
    if below:
        fields["error.stack_trace"] = "\n".join(below)
    return json.dumps(fields)


def own(entry):
    """As OpenSearch 2 writes it, which breaks an object at its stack trace."""
    time, logger, message, below = entry
    hour = "%02d" % (int(time[11:13]) + 8)
    line = json.dumps({"type": "server", "timestamp": time[:11] + hour + time[13:].replace(".", ",") + "+08:00",
                       "level": "INFO", "component": logger, "node.name": "a", "message": message})
    if not below:
        return [line]
    trace = ['"%s",' % text.strip() for text in below]
    return [line[:-1] + " , ", '"stacktrace": [' + trace[0]] + trace[1:-1] + [trace[-1][:-1] + "]  }"]


def each(wrap, lines):
    return "".join(wrap(line) + "\n" for line in lines)


def quoted(*cells):
    return ",".join('"%s"' % cell.replace('"', '""') for cell in cells)


def docker(line):
    """Docker cuts a line every 16 KiB."""
    text, parts = line + "\n", []
    while text:
        parts.append(json.dumps({"log": text[:16384], "stream": "stdout", "time": "2026-03-04T10:15:22.5Z"}))
        text = text[16384:]
    return "\n".join(parts)


def cri(line, size=16384):
    """Kubernetes marks the parts of a cut line with P, and the last with F."""
    head = "2026-03-04T10:15:22.500000001Z stdout "
    parts = [line[at:at + size] for at in range(0, len(line), size)]
    return "\n".join([head + "P " + part for part in parts[:-1]] + [head + "F " + parts[-1]])


def long(entry):
    """The term of the new master lies behind the first 16 KiB."""
    time, logger, message, below = entry
    return time, logger, message.replace("]}, term: 9", "]}, added {" + ", ".join([node("x")] * 300) + "}, term: 9"), below


lines = [line for entry in ENTRIES for line in plain(entry)]
long_lines = [line for entry in ENTRIES for line in plain(long(entry))]
text = each(str, lines)
layouts = {
    "plain.log": text,
    "crlf.log": text.replace("\n", "\r\n"),
    "no-end.log": text[:-1],
    "long.log": each(str, long_lines),
    "server.json": each(str, [line for entry in ENTRIES for line in own(entry)]),
    "ecs.json": each(ecs, ENTRIES),
    "compose": each(lambda line: "\x1b[32ma-1  | \x1b[0m" + line, lines),
    "compose-ecs": each(lambda entry: "a-1  | " + ecs(entry), ENTRIES),
    "kubectl": each(lambda line: "[pod/a-0/es] " + line, lines),
    "stern": each(lambda line: "a-0 es " + line, lines),
    "journald": each(lambda line: "Mar 04 10:15:22 rack1 es[812]: " + line, lines),
    "journald.json": each(lambda line: json.dumps({"MESSAGE": line, "_PID": "8"}), lines),
    "syslog": each(lambda line: "<30>1 2026-03-04T10:15:22.1Z rack1 es 8 - - " + line, lines),
    "graylog-datanode": each(lambda line: "2026-03-04 10:15:22,500 INFO : OpensearchProcess - " + line, lines),
    "fluentd": each(lambda line: json.dumps({"log": line, "kubernetes": {"pod_name": "a"}}), lines),
    "fluent-bit": each(lambda entry: '[0] es: [1772619322.5, {"log"=>"%s"}]' % ecs(entry), ENTRIES),
    "docker": each(docker, [ecs(long(entry)) for entry in ENTRIES]),
    "docker-plain": each(docker, lines),
    "cri": each(cri, long_lines),
    "cri-many-parts": each(lambda line: cri(line, 1024), long_lines),
    "loki": each(lambda line: '2026-03-04T10:15:22Z {app="es", pod="a-0"} ' + line, lines),
    "filebeat-raw.ndjson": each(lambda entry: json.dumps({
        "@timestamp": "2026-03-04T11:00:00.000Z", "message": ecs(entry), "log": {"offset": 1}}), ENTRIES),
    "splunk.csv": quoted("_time", "_raw") + "\n" + each(
        lambda entry: quoted("2026-03-04T10:15:22.000+0000", "\n".join(plain(entry))), ENTRIES[::-1]),
    "cloudwatch.csv": "timestamp,message\n" + each(lambda entry: "1772619322000," + quoted(ecs(entry)), ENTRIES),
    "pretty.json": each(lambda entry: json.dumps(json.loads(ecs(entry)), indent=2), ENTRIES),
    "search.json": json.dumps({"took": 1, "hits": {"hits": [
        {"_id": entry[0], "_source": json.loads(ecs(entry))} for entry in ENTRIES[::-1]]}}, indent=2),
    "search-one-line.json": json.dumps({"took": 1, "hits": {"hits": [
        {"_id": entry[0], "_source": json.loads(ecs(entry))} for entry in ENTRIES[::-1]]}}),
    "search-pages.json": "".join(json.dumps({"hits": {"hits": [{"_source": json.loads(ecs(entry))} for entry in page]}})
                                 for page in (ENTRIES[:2], ENTRIES[2:], [])),
    "list.json": json.dumps([json.loads(ecs(entry)) for entry in ENTRIES], indent=1),
    "filebeat.ndjson": each(lambda entry: json.dumps({"_source": {
        "message": entry[2], "@timestamp": entry[0] + "Z", "elasticsearch": {"node": {"name": "a"}},
        "log": {"level": "INFO", "logger": entry[1]}, "error": {"stack_trace": "\n".join(entry[3])}}}), ENTRIES[::-1]),
    "kibana.csv": "\ufeff" + quoted("@timestamp", "elasticsearch.node.name", "message", "log.logger") + "\n" + each(
        lambda entry: quoted("Mar 4, 2026 @ " + entry[0][11:], "a", "\n".join([entry[2]] + entry[3]), entry[1]),
        ENTRIES[::-1]),
    "kibana-few-columns.csv": "@timestamp;message;node.name\n" + each(
        lambda entry: '%sZ;"%s";a' % (entry[0], "\n".join([entry[2]] + entry[3])), ENTRIES[::-1]),
    "graylog.csv": quoted("timestamp", "source", "message") + "\n" + each(
        lambda entry: quoted(entry[0] + "Z", "rack1", "\n".join(plain(entry))), ENTRIES[::-1]),
}
# Collectors put what the server wrote into objects of their own: each as a text, and as an object.
WRAPPED = {
    "aws": lambda lines: {"events": [{"timestamp": 1772619322000, "message": line} for line in lines]},
    "insights": lambda lines: {"results": [[{"field": "@message", "value": line}] for line in lines]},
    "loki": lambda lines: {"data": {"result": [{"stream": {"pod": "a"}, "values": [["1772619322000000000", line]
                                                                                  for line in lines]}]}},
    "telemetry": lambda lines: {"resourceLogs": [{"logRecords": [{"body": {"stringValue": line}} for line in lines]}]},
}
for name, wrap in WRAPPED.items():
    layouts[name + "-plain.json"] = json.dumps(wrap(lines), indent=2)
    layouts[name + "-ecs.json"] = json.dumps(wrap([ecs(entry) for entry in ENTRIES]))
layouts.update({
    "merged.ndjson": each(lambda entry: json.dumps({"time": "x", "parsed": json.loads(ecs(entry)), "raw": ecs(entry)}), ENTRIES),
    "time-outside.ndjson": each(lambda entry: json.dumps({"timestamp": entry[0] + "Z", "payload": {
        key: value for key, value in json.loads(ecs(entry)).items() if key != "@timestamp"}}), ENTRIES),
    "commas.ndjson": each(lambda entry: ecs(entry) + ",", ENTRIES),
    "frame": each(lambda line: "│ " + line + " │", lines),
    "frame-ecs": each(lambda entry: "│ " + ecs(entry) + " │", ENTRIES),
    "other-column.csv": "Date,Host,Content\r\n" + "".join(
        quoted("2026-03-04", "a", ecs(entry)) + "\r\n" for entry in ENTRIES[::-1]),
    "title.csv": "sep=;\n\nExport of 2026-03-04\n" + layouts["kibana-few-columns.csv"],
    "command.json": "$ aws logs\n" + layouts["aws-plain.json"],
    "grep-colour": text.replace("node changed", "\x1b[01;31m\x1b[Knode changed\x1b[m\x1b[K"),
    "no-break-spaces": text.replace(" ", "\u00a0"),
    "returns": text.replace("\n", "\r"),
    "own-pattern": "".join("%s INFO  x[][%s] [a] %s\n" % (entry[0].replace("-", "."), entry[1], "\n".join([entry[2]] + entry[3]))
                           for entry in ENTRIES),
})
for name, content in list(layouts.items()):
    layouts["crlf-" + name] = content.replace("\n", "\r\n")
    if name.endswith(".csv"):
        layouts["cr-crlf-" + name] = content.replace("\n", "\r\r\n")
    if name.endswith(".json"):
        layouts["tabs-" + name] = re.sub(r"(?m)^ +", lambda spaces: "\t" * len(spaces[0]), content)
wide = {"utf-16.log": ("\ufeff" + text).encode("utf-16-le"), "utf-16-be.log": ("\ufeff" + text).encode("utf-16-be"),
        "utf-16.json": ("\ufeff" + layouts["ecs.json"]).encode("utf-16-le")}
for name, content in layouts.items():
    with open(os.path.join(folder, name), "w", encoding="utf-8", newline="") as file:
        file.write(content)
for name, content in wide.items():
    with open(os.path.join(folder, name), "wb") as file:
        file.write(content)
with tarfile.open(os.path.join(folder, "logs.tar.gz"), "w:gz") as archive:
    archive.add(os.path.join(folder, "plain.log"), "logs/es.log")
with zipfile.ZipFile(os.path.join(folder, "logs.zip"), "w", zipfile.ZIP_DEFLATED) as archive:
    archive.write(os.path.join(folder, "plain.log"), "logs/es.log")
with tarfile.open(os.path.join(folder, "rotated.tar"), "w") as archive:
    with gzip.open(os.path.join(folder, "plain.log.gz"), "wb") as file:
        file.write(text.encode())
    archive.add(os.path.join(folder, "plain.log.gz"), "logs/es-1.log.gz")
for ending, module in (("gz", gzip), ("xz", lzma), ("bz2", bz2)):
    with module.open(os.path.join(folder, "plain.log." + ending), "wt", encoding="utf-8") as file:
        file.write(text)
