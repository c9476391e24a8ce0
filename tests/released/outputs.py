#!/usr/bin/python3
"""Keeps what programs read from a release, and checks that today's rejoin still gives all of it.

    outputs.py record SOURCE    runs commands.txt with the release that is built in the folder SOURCE, and adds the
                                commands that VERSION.outputs.gz lacks. It never replaces an output.
    outputs.py check VERSION [WORD]
                                runs the commands in that file, or those that contain the word, with the rejoin in PATH.
                                Prints each difference that exceptions.txt does not allow, and then exits with 1.

A reader turns each output into JSON. Objects may get more members, and lists of objects more items. Nothing else
may change.
"""
import contextlib
import csv
import gzip
import io
import json
import lzma
import math
import os
import pathlib
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
import warnings
import xml.etree.ElementTree

import openpyxl

HERE = pathlib.Path(__file__).resolve().parent
HASH = "[0-9a-f]{64}"
ROUNDED_S = 2.5e-6
REFUSALS = (2, 3)  # An old release does not know every option and format, so such commands are left out.


# -- readers: each gets the finished command, in its folder

def read_nothing(done):
    return None


def read_json(done):
    return json.loads(done.stdout)


def by_position(heads):
    """Programs also read columns by their position, so new ones must come last."""
    return {f"column {i + 1}": head for i, head in enumerate(heads) if head is not None}


def value_of(text):
    return float(text) if re.fullmatch(r"-?[0-9]+\.[0-9]+(e[-+][0-9]{1,2})?", text) else text


def table_of(text):
    reader = csv.DictReader(io.StringIO(text, newline=""))
    return {"heads": by_position(reader.fieldnames),
            "rows": [{head: value_of(field) for head, field in row.items()} for row in reader]}


def read_csv(done):
    return table_of(done.stdout)


def read_files(done):
    parsers = {".csv": table_of, ".json": json.loads,
               ".ndjson": lambda text: [json.loads(line) for line in text.split("\n") if line]}
    files = {path.name: parsers[path.suffix](path.read_bytes().decode()) for path in pathlib.Path("out").iterdir()}
    shutil.rmtree("out")
    return files


def read_xml(done):
    def tree_of(element):
        return {"tag": element.tag, **element.attrib, "children": [tree_of(child) for child in element]}
    return tree_of(xml.etree.ElementTree.fromstring(done.stdout))


def read_prometheus(done):
    """A further label makes another series, so the labels are part of the name."""
    return {"types": dict(re.findall(r"^# TYPE (\S+) (\S+)$", done.stdout, re.M)),
            "series": {name: float(value) for name, value in re.findall(r"^([^#\n].*) (\S+)$", done.stdout, re.M)}}


def is_head(cell):
    return cell.font.sz == 9 and cell.border.bottom and cell.border.bottom.style


def heads_of(sheet):
    """Returns the rows of column heads that programs read: of Trials, of the raw data, and all that are hidden."""
    is_for_programs = sheet.sheet_state != "visible" or sheet.title in ("Trials", "Samples", "Writes", "Snapshots")
    rows = [row for row in sheet.iter_rows() if is_for_programs or sheet.row_dimensions[row[0].row].hidden]
    heads = [by_position(cell.value if is_head(cell) else None for cell in row) for row in rows]
    return [row for row in heads if row]


def load_workbook():
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # about extensions that openpyxl would not save
        return openpyxl.load_workbook("out.xlsx")


def read_data(done):
    """Formulas find a column of the sheet Data by its position, and pivot tables by its head."""
    book = load_workbook()
    if "Data" not in book:  # It came with 1.6.0.
        return {}
    columns = {head: values for head, *values in book["Data"].iter_cols(values_only=True)}
    return {"heads": by_position(columns), "columns": columns}


def read_workbook(done):
    book = load_workbook()
    names = book.defined_names  # a dict since openpyxl 3.1
    names = names if isinstance(names, dict) else [name.name for name in names.definedName]
    return {"sheets": {sheet.title: heads_of(sheet) for sheet in book}, "names": dict.fromkeys(names)}


def read_clusters(done):
    """Returns the name, last drill, and numbers of drills and trials in each row of a page's table of clusters."""
    page = pathlib.Path("clusters.html").read_text(encoding="utf-8")
    table = page.partition(">last drill<")[2].partition("</table>")[0]
    return [by_position(re.findall(r"<td[^>]*>(.*?)</td>", row)[:4]) for row in table.split("<tr")[1:]]


def read_verdict(done):
    return re.search("holds|DOES NOT HOLD|NOT PROVED", done.stdout.splitlines()[-1])[0]


def query(statement, *values):
    with contextlib.closing(sqlite3.connect("file:live.sqlite?mode=ro", uri=True)) as db:
        return [row[0] for row in db.execute(statement, values)]


def name_hashes(text):
    """Each drill has other hashes, so they are replaced by what they are in the recording."""
    names = {value: "<the seal's hash>" for value in query("SELECT lower(hex(head)) FROM study_seal")}
    names.update({value: "<a sign-off's hash>" for value in query("SELECT lower(hex(hash)) FROM sign_off")})
    return re.sub(HASH, lambda found: names.get(found[0], "<an unknown hash>"), text)


def read_hash(done):
    return {stream: [name_hashes(line) for line in getattr(done, stream).splitlines() if re.search(HASH, line)]
            for stream in ("stdout", "stderr")}


def read_progress(done):
    """Each drill has other times, so they are compared with its recording."""
    events = [json.loads(line) for line in name_hashes(done.stdout).splitlines()]
    for event in events:
        for name, value in event.items():
            if isinstance(value, float):
                stored = query("SELECT value_s FROM v_metric WHERE metric = ? AND observer IS NULL", name)
                event[name] = "<as recorded>" if any(math.isclose(value, s, abs_tol=1e-6) for s in stored) else value
    return events


# -- running commands

@contextlib.contextmanager
def scratch_folder(version):
    """Goes into a new folder that has the inputs, and a plan for a fake cluster."""
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as on_exit:
        on_exit.callback(os.chdir, os.getcwd())
        os.chdir(folder)
        shutil.copytree(HERE / "inputs" / "logs", "logs")
        shutil.copy(HERE / "inputs" / "layout.json", ".")
        os.symlink(HERE.parent / "fake" / "sim_layout.py", "sim_layout.py")
        shutil.copy(HERE / f"{version}.sqlite", "own.sqlite")
        for packed in (HERE / "inputs").glob("*.xz"):
            pathlib.Path(packed.stem).write_bytes(lzma.decompress(packed.read_bytes()))
        for packed in HERE.glob(f"{version}.kinds.tar.xz"):
            subprocess.run(["tar", "-xf", packed], check=True)
        os.mkdir("fake")
        command = [sys.executable, HERE.parent / "fake" / "sim_cluster.py", f"{folder}/fake", "3"]
        with subprocess.Popen(command, stderr=subprocess.DEVNULL) as fake:  # It complains of closed connections.
            try:
                while not os.path.exists("fake/plan.yml"):
                    assert fake.poll() is None, "the fake cluster has exited"
                    time.sleep(0.05)
                plan = pathlib.Path(shutil.copy("fake/plan.yml", ".")).read_text(encoding="utf-8")
                os.environ.update(URL=re.search(r"http://[0-9.:]+", plan)[0], XDG_STATE_HOME=f"{folder}/state")
                yield
            finally:
                fake.kill()


def run(command):
    return subprocess.run(["bash", "-c", command], stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8",
                          check=False)


def read(reader, done):
    return globals()[f"read_{reader}"](done)


def lines_of(name):
    lines = (HERE / name).read_text(encoding="utf-8").splitlines()
    return [line for line in lines if line and not line.startswith("#")]


def load_outputs(version):
    return json.loads(gzip.decompress((HERE / f"{version}.outputs.gz").read_bytes()))


def record(source):
    version = (source / "VERSION").read_text(encoding="utf-8").strip()
    path = HERE / f"{version}.outputs.gz"
    earlier = {entry["command"]: entry for entry in load_outputs(version)} if path.exists() else {}
    os.environ["PATH"] = f"{source}/build:{os.environ['PATH']}"
    kept = []
    with scratch_folder(version):
        for status, reader, command in (line.split(None, 2) for line in lines_of("commands.txt")):
            done = run(command)
            if done.returncode != int(status):
                print(f"exits with {done.returncode} instead of {status}: {command}")
                if done.returncode in REFUSALS:
                    continue
            output = read(reader, done)
            entry = {"command": command, "status": done.returncode, "reader": reader, "output": output}
            kept.append(earlier.pop(command, entry))
    assert not earlier, f"these commands would no longer be checked: {list(earlier)}"
    path.write_bytes(gzip.compress(json.dumps(kept, indent=1).encode(), mtime=0))


# -- comparing

def fields(value, path=""):
    """Yields the path of every member, without the positions in lists."""
    if isinstance(value, dict):
        for name, inner in value.items():
            yield f"{path}.{name}"
            yield from fields(inner, f"{path}.{name}")
    elif isinstance(value, list):
        for inner in value:
            yield from fields(inner, path + "[]")


def is_same(old, new):
    """Another mathematics library may round the last digits differently."""
    if isinstance(old, list) and isinstance(new, list):
        return len(old) == len(new) and all(map(is_same, old, new))
    if isinstance(old, float) and isinstance(new, float):
        return math.isclose(old, new, rel_tol=1e-9, abs_tol=1e-10)
    return type(old) is type(new) and old == new


def changes(old, new, path, is_allowed):
    """Returns a line for each value of old that new lacks."""
    if isinstance(old, dict) and isinstance(new, dict):
        return [line for name in old
                for line in changes(old[name], new.get(name, "<missing>"), f"{path}.{name}", is_allowed)]
    if isinstance(old, list) and isinstance(new, list) and all(isinstance(item, dict) for item in old):
        return changes_of_items(old, new, path + "[]", is_allowed)
    if is_same(old, new) or is_allowed(f"{path} changed"):
        return []
    is_rounded = isinstance(old, float) and isinstance(new, float) and abs(old - new) < ROUNDED_S
    if is_rounded and is_allowed(f"{path} rounded"):
        return []
    return [f"{path} changed from {old!r:.200} to {new!r:.200}"]


def changes_of_items(old, new, path, is_allowed):
    """The old items must be among the new ones, in their order."""
    if len(new) < len(old):
        return [] if is_allowed(f"{path} changed") else [f"{path} changed from {len(old)} items to {len(new)}"]
    lines, first = [], 0
    for i, item in enumerate(old):
        candidates = range(len(new)) if is_allowed(f"{path} reordered") else range(first, len(new) - len(old) + i + 1)
        found = {at: changes(item, new[at], path, is_allowed) for at in candidates}
        closest = min(found, key=lambda at: len(found[at]))
        lines += found[closest]
        first = closest + 1
    return lines


def exceptions_for(version, command):
    """Returns a regular expression for the differences that are allowed."""
    patterns = []
    for line in lines_of("exceptions.txt"):
        versions, commands, differences, reason = (part.strip() for part in line.split(" ; "))
        assert reason, f"exceptions.txt: no reason for {line}"
        if re.fullmatch(versions, version) and re.search(commands, command):
            patterns.append(differences)
    return re.compile("|".join(patterns))


def differences_of(kept, version):
    is_allowed = exceptions_for(version, kept["command"]).fullmatch
    done = run(kept["command"])
    change = f"exit code changed from {kept['status']} to {done.returncode}"
    if done.returncode != kept["status"] and not is_allowed(change):
        return [f"{change}: {done.stderr.strip()}"]
    output = read(kept["reader"], done)
    gone = [f"{path} is gone" for path in sorted(set(fields(kept["output"])) - set(fields(output)))]
    return [line for line in gone if not is_allowed(line)] or changes(kept["output"], output, "", is_allowed)


def check(version, word=""):
    kept = [entry for entry in load_outputs(version) if word in entry["command"]]
    assert kept, f"{version} has no command with '{word}'"
    n_broken = 0
    with scratch_folder(version):
        for entry in kept:
            differences = differences_of(entry, version)
            if differences:
                n_broken += 1
                print(f"{version}: {entry['command']}", *differences[:10], sep="\n    ")
    print(f"{version}: {len(kept) - n_broken} of {len(kept)} commands give what they gave")
    return 1 if n_broken else 0


if __name__ == "__main__":
    if len(sys.argv) == 3 and sys.argv[1] == "record":
        record(pathlib.Path(sys.argv[2]).resolve())
    elif len(sys.argv) in (3, 4) and sys.argv[1] == "check":
        sys.exit(check(*sys.argv[2:]))
    else:
        sys.exit(__doc__)
