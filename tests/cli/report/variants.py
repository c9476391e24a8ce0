"""Makes drills of one's own cluster in the current folder, and reads the reports on them. See variants.bats."""
import importlib
import itertools
import json
import pathlib
import random
import re
import sqlite3
import subprocess
import sys

import openpyxl

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TESTS / "cli/common"))
make_drill = importlib.import_module("make-drill")
HOUR_US = 3_600_000_000
hours = itertools.count(1)


def drill(file=None, name="shop", late_s=0, timeout="30s", heap_mb=None, documents=None, size=3, options=(), sql="",
          cluster="shop", driver="command", hours_apart=1):
    """Returns the file of a drill that begins hours_apart after the last one. Its RTO is 10 s."""
    hour = next(hours)
    later_us = hour * hours_apart * HOUR_US
    path = f"{file or hour}.sqlite"
    make_drill.main([path, "--sizes", str(size), "--nodes", str(size), "--trials", "3", "--warmup", "0",
                     "--seed", str(hour), *options])
    db = sqlite3.connect(path, isolation_level=None)
    db.executescript(f"""
        PRAGMA synchronous = OFF;
        UPDATE study SET name = '{name}', rto_us = 10000000, created_utc_us = created_utc_us + {later_us};
        UPDATE session SET start_utc_us = start_utc_us + {later_us}, end_utc_us = end_utc_us + {later_us};
        UPDATE cluster SET driver = '{driver}', uuid = '{cluster}', n_indices = {hour if documents else 0};
        DELETE FROM effective_setting;
        UPDATE metric SET lo_us = lo_us + {late_s}000000, hi_us = hi_us + {late_s}000000 WHERE metric = 'lasting'""")
    settings = {"cluster.publish.timeout": timeout, "index.unassigned.node_left.delayed_timeout": "1m",
                "jvm.mem.heap_max_in_bytes": heap_mb and heap_mb << 20}
    db.executemany("INSERT INTO effective_setting SELECT cluster_id, node_id, ?, ?, 'node' FROM node",
                   [(setting, str(value)) for setting, value in settings.items() if value])
    if documents:
        db.execute("INSERT INTO amount SELECT trial_id, ?, 12, 1000, 3, 1000, 0, 0, 1, NULL FROM trial", (documents,))
    db.executescript(sql)
    make_drill.reseal(db)
    db.close()
    return path


def slow(fault):
    """Returns SQL that makes the trials of this fault miss the RTO."""
    return f"""UPDATE metric SET lo_us = lo_us + 50000000, hi_us = hi_us + 50000000
               WHERE metric = 'lasting' AND trial_id IN (SELECT trial_id FROM v_trial WHERE fault = '{fault}')"""


def rejoin(*words):
    return subprocess.run(["rejoin", *words], stdout=subprocess.PIPE, check=True, text=True).stdout


def lead(*words):
    """Returns the first paragraph of the summary."""
    text = " ".join(rejoin("summary", *words).split("\n\n")[0].split())
    print(text)
    return text


class Summary:
    def __init__(self, *words):
        summary = json.loads(rejoin("summary", *words, "--format", "json"))
        self.headline, self.rows = summary["answer"]["advice"], summary["answer"]["set_ups"]
        self.labels = [row["label"] for row in self.rows]
        self.findings = " ".join(finding["text"] for finding in summary["findings"])
        self.is_shown = any(each and each["verdict"] == "shown" for row in self.rows
                            for each in row["differences"].values())
        print(self.headline, self.labels, self.findings, sep="\n")


def conclusion(summary):
    """The first drill is the baseline, which comes last in a sentence. A merged recording has no file names."""
    headline = summary.headline.split(" Failed drill")[0]
    if "than with" not in headline:
        return headline
    return sorted(re.findall(r"[\w.-]*\w", headline.replace("longer", "shorter")))


def summary_in_any_order(files):
    """Returns the summary, after checking that no order and no merging changes its conclusions."""
    shuffled = random.Random(1).sample(files, len(files))
    merged = f"merged-{next(hours)}.sqlite"
    rejoin("merge", "-q", merged, *shuffled)
    first = Summary(*files)
    for other in Summary(*reversed(files)), Summary(*shuffled), Summary(merged):
        assert conclusion(other) == conclusion(first)
        assert {row["label"]: row["verdict"] for row in other.rows} == {r["label"]: r["verdict"] for r in first.rows}
    return first


def first_sheet(*files):
    """Returns its visible rows that are not empty."""
    rejoin("workbook", "-q", *files, "-o", "book.xlsx")
    sheet = openpyxl.load_workbook("book.xlsx", data_only=True)["Summary"]
    rows = [" | ".join(str(cell.value) for cell in row if cell.value is not None).replace("\u00a0", " ")
            for row in sheet.iter_rows() if not sheet.row_dimensions[row[0].row].hidden]
    print(*filter(None, rows), sep="\n")
    return list(filter(None, rows))
