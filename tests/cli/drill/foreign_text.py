#!/usr/bin/env python3
"""foreign_text.py SIM SOURCE FIRST-LAST: drills the cluster of sim_cluster.py with random text from one source.

No text may abort rejoin, drop a JSON member, or make an output invalid. Even seeds have any bytes. Odd seeds have
long valid UTF-8, which must never become U+FFFD or a question mark, as it would if it were cut within a character.
"""
import contextlib
import csv
import io
import json
import os
import pathlib
import random
import re
import sqlite3
import subprocess
import sys
import tarfile
import xml.etree.ElementTree
import zipfile

VALID = [letter.encode() for letter in "üß€中😀"]
# Latin-1, parts of characters, an overlong form, a surrogate, what XML forbids, controls, and markup.
OTHER = [b"\xe9", b"\xff", b"\x80", b"\xe4\xb8", b"\xf0\x9f\x98", b"\xc0\xaf", b"\xed\xa0\x80", b"\xef\xbf\xbe",
         b"\x01", b"\x1b[2J", b"\xc2\x9b", b"\t", b" ", b"'", b'"', b"\\", b"<", b"&", b"%s", b"$x", b","]
NAME_BYTES = 120
MESSAGE_BYTES = 3000


class Case:
    def __init__(self, sim, seed):
        self.sim = pathlib.Path(sim)
        self.random = random.Random(seed)
        self.is_valid = seed % 2 == 1
        self.plan, self.db = self.sim / "plan.yml", "d.sqlite"
        self.said = ""

    def text(self, n_bytes, is_printable=False):
        pieces = VALID if self.is_valid else VALID + OTHER
        if is_printable:
            pieces = [piece for piece in pieces if not re.search(b"[\x01-\x1f]|\xc2\x9b", piece)]
        text = b"x" * self.random.randint(1, 4) + (b"" if self.is_valid else b"\xe9")
        while len(text) < n_bytes:
            text += self.random.choice(pieces)
        return text

    def name(self):
        return os.fsdecode(self.text(NAME_BYTES, is_printable=self.random.random() < 0.5))

    def decode(self, data):
        text = data.decode()
        assert not self.is_valid or not re.search(r"\ufffd|\\u[fF]{3}[dD]|[üß€中😀]\?", text), text
        return text

    def rejoin(self, *arguments, codes=(0,)):
        done = subprocess.run(["rejoin", *arguments], capture_output=True, check=False)
        assert done.returncode in codes, (arguments[0], done.returncode, done.stderr.decode(errors="replace"))
        self.said = self.decode(done.stderr)
        return self.decode(done.stdout)

    def drill(self, *sets, code=0):
        """Returns the last event of each kind."""
        options = [word for setting in ("pause.hold=0s", "study.rto=5m", *sets) for word in ("--set", setting)]
        progress = self.rejoin("run", self.plan, "--yes", "--db", self.db, "--progress", "json", *options, codes=[code])
        return {event["event"]: event for event in map(json.loads, progress.splitlines())}

    def printing(self, text):
        """Returns a command that prints the text."""
        pathlib.Path("text").write_bytes(text + b"\n")
        return f"cat {os.getcwd()}/text"

    def wrap_service(self, before=""):
        """Returns settings for commands that find their node by its port, and that run this first."""
        plan = json.loads(self.plan.read_text())["cluster"]
        nodes = "".join(f"{url.split(':')[-1]}) node=n{i + 1};; " for i, url in enumerate(plan["sizes"]["3"]["hosts"]))
        script = pathlib.Path("service").absolute()
        script.write_text(f'{before}\ncase $2 in {nodes}esac\nexec {plan["command"]["stop"][0]} {self.sim} $1 $node')
        return [f"cluster.command.{key}=[sh, {script}, {verb}, '{{port}}']"
                for key, verb in (("stop", "stop"), ("start", "start"), ("status", "pid"))]

    def check_file(self, name, data):
        if name.endswith(".xlsx"):
            with zipfile.ZipFile(io.BytesIO(data)) as workbook:
                for part in workbook.namelist():
                    self.check_file(part, workbook.read(part))
        elif name.endswith((".xml", ".rels")):
            xml.etree.ElementTree.fromstring(self.decode(data))
        elif name.endswith(".json"):
            json.loads(self.decode(data))
        elif name.endswith(".ndjson"):
            for line in self.decode(data).split("\n")[:-1]:
                json.loads(line)
        elif name.endswith(".csv"):
            assert len({len(row) for row in csv.reader(io.StringIO(self.decode(data), newline=""))}) == 1, name
        elif name.endswith((".html", ".txt", ".md", ".prom")):
            self.decode(data)

    def check_recording(self):
        with contextlib.closing(sqlite3.connect(self.db)) as db:
            db.text_factory = self.decode
            for table, in db.execute("SELECT name FROM sqlite_schema WHERE type = 'table'").fetchall():
                db.execute(f"SELECT * FROM {table}").fetchall()

    def check_reports(self):
        self.check_recording()
        self.rejoin("verify", self.db, codes=(0, 1))
        for verb, formats in (("summary", "table md csv json"), ("gate", "table md json"), ("list", "table md csv")):
            for name in formats.split():
                output = self.rejoin(verb, self.db, "--format", name, codes=(0, 1, 6))
                self.check_file("output." + name, output.encode())
        self.rejoin("gate", self.db, "--junit", "gate.xml", codes=(0, 1, 6))
        self.rejoin("metrics", self.db, "-o", "metrics.prom")
        self.rejoin("page", self.db, "-o", "page.html")
        self.rejoin("workbook", self.db, "-o", "workbook.xlsx")
        self.rejoin("export", self.db, "--to", "export")
        self.rejoin("archive", self.db, "-o", "archive.tar.gz")
        self.rejoin("verify", "archive.tar.gz", codes=(0, 1))
        for path in pathlib.Path().rglob("*.*"):
            if path.is_file():
                self.check_file(path.name, path.read_bytes())
        with tarfile.open("archive.tar.gz", errors="strict") as archive:
            for member in filter(tarfile.TarInfo.isfile, archive):
                self.check_file(member.name, archive.extractfile(member).read())


def paths(case):
    folder = pathlib.Path(case.name())
    folder.mkdir()
    case.db = str(folder / (case.name() + ".sqlite"))
    case.plan = case.plan.copy(folder / (case.name() + ".yml"))
    assert case.drill("study.name=shop")["trial"]["outcome"] == "recovered"

    # Whoever finds the lock must be able to paste its command.
    lock = re.findall(r'PUT /_cluster/settings (\{.*rejoin heal.*)', (case.sim / "requests").read_text())[-1]
    text, = json.loads(lock)["persistent"].values()
    word = text.split("rejoin heal ")[1]
    assert os.path.samefile(subprocess.check_output(["sh", "-c", "printf %s " + word]), case.db)

    first, case.db = case.db, case.name() + ".sqlite"
    case.drill("study.name=shop")
    compared = json.loads(case.rejoin("compare", first, case.db, "--format", "json"))
    assert len([file["file"] for file in compared["files"]]) == 2
    case.rejoin("summary", first, case.db, "--full")


def names(case):
    # Servers and plans have no other names than UTF-8.
    (case.sim / "surname").write_text(case.text(NAME_BYTES, is_printable=True).decode(errors="ignore").strip())
    name = case.text(90, is_printable=True).decode(errors="ignore")
    case.drill("study.name=" + json.dumps(name.replace("\ufffe", ""), ensure_ascii=False), *case.wrap_service())
    (case.sim / "surname").unlink()


def hooks(case):
    complain = case.printing(case.text(MESSAGE_BYTES)) + " >&2; exit 1"
    events = case.drill("hooks.before_stop=" + complain, "hooks.after_rejoin=true", "hooks.at_end=" + complain, code=3)
    assert events["trial"]["reason"].startswith("hooks.before_stop failed")
    case.db = "guard.sqlite"
    case.drill("hooks.guard=" + complain, code=4)
    assert "hooks.guard" in case.said
    case.db = "d.sqlite"


def commands(case):
    complain = case.printing(case.text(MESSAGE_BYTES))
    # The node stays down until the check has seen that.
    seen = pathlib.Path("seen").absolute()
    service = case.wrap_service(f"while [ $1 = start ] && [ ! -e {seen} ]; do sleep 0.02; done\n"
                                f"if [ $1 = start ] && mkdir $0.failed; then {complain} >&2; exit 1; fi")
    are_all_up = " && ".join(f"test -e {case.sim}/up-{node}" for node in ("n1", "n2", "n3"))
    events = case.drill(*service, f"cluster.command.logs=[sh, -c, '{complain}']", "probe.checks.shop.required=true",
                        "probe.checks.shop.every=200ms",
                        f"probe.checks.shop.command={are_all_up} || {{ touch {seen}; {complain} >&2; exit 1; }}",
                        code=1)
    assert "shop" in events["trial"]["probe_failed"]
    assert "exit code 1: x" in case.said


def servers(case):
    (case.sim / "no-index").write_bytes(b'{"error": {"reason": "%s"}}' % case.text(MESSAGE_BYTES))
    case.drill("probe.write=100ms", code=3)
    assert "cannot create" in case.said
    (case.sim / "no-index").unlink()


def main():
    sim, source, seeds = sys.argv[1:]
    first, last = map(int, seeds.split("-"))
    for seed in range(first, last + 1):
        print("seed", seed, flush=True)
        os.mkdir(str(seed))
        with contextlib.chdir(str(seed)):
            case = Case(sim, seed)
            {function.__name__: function for function in (paths, names, hooks, commands, servers)}[source](case)
            case.check_reports()


main()
