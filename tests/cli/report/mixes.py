"""mixes.py FIRST LAST: no report hides a failure, in the random mixes of drills that these seeds give.

A mix has 1 to 12 drills with random names, clusters, versions, settings and verdicts, as files or merged. If gate exits
with 1 for one of them, each headline and the result of verify must say so. Otherwise, none of them may. The overview of
clusters must name exactly those whose last drill has failed, or that have a failure which no passing drill repeats.
"""
import html
import pathlib
import random
import re
import shutil
import sqlite3
import subprocess
import sys
import tarfile
import uuid
import zipfile
from xml.etree import ElementTree

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "seal"))
from reseal import reseal  # noqa: E402

DAY_US = 86_400_000_000
RUN = "run study.rto=5s poll.fast=200ms poll.rejoin=500ms"
# The simulator's commands for each kind of drill.
PASSING = {"quick": ["cluster", RUN], "slow": ["cluster election=3", RUN],
           "larger": ["cluster nodes=5 eligible=5", RUN], "faults": ["cluster", f"{RUN} factors.fault=[stop,kill]"]}
FAILING = {"rto": ["cluster election=7", RUN],
           "rto_of_one_fault": ["cluster removal=8", f"{RUN} factors.fault=[stop,pause]"],
           "requirement": ["cluster", f"{RUN} study.require=[node_away.max<1s]"],
           "no_master": ["cluster election=9", f"{RUN} limits.reelection=5s"],
           "left_down": ["cluster", "command start fails", RUN],
           "rejected": ["cluster", RUN]}
# No passing drill has this requirement, or this fault.
NEVER_CLEARED = ("requirement", "rto_of_one_fault")
NAMINGS = [lambda i, n: "shop", lambda i, n: "shop", lambda i, n: f"shop-2026-{i + 1:02}",
           lambda i, n: "before" if 2 * i < n else "after", lambda i, n: f"{'before' if 2 * i < n else 'after'}-{i}",
           lambda i, n: ("base", "tuned")[i % 2], lambda i, n: ("default", "gp2", "gp3")[i % 3],
           lambda i, n: "abcdefghijkl"[i]]
FAILURE = re.compile(r"\b([Ff]ailed|missed|not met|did not (meet|recover|pass)|[Rr]ejected|was left|been left)\b")


def rejoin(*words, codes=(0,)):
    done = subprocess.run(["rejoin", *words], capture_output=True, text=True, check=False)
    assert done.returncode in codes, (words, done.returncode, done.stdout, done.stderr)
    return done


def simulate_each_kind():
    script = "".join(f"$ {line}\n" for kind, lines in {**PASSING, **FAILING}.items()
                     for line in [*lines, f"sql VACUUM INTO '{pathlib.Path.cwd()}/{kind}.sqlite'"])
    subprocess.run(["simulate", "--script"], input=script, text=True, stdout=subprocess.DEVNULL, check=True)


def copy_drill(kind, path, day, name, version, timeout, cluster):
    db = sqlite3.connect(shutil.copy(f"{kind}.sqlite", path))
    shift = day * DAY_US
    db.executescript(f"""
        PRAGMA synchronous = OFF;
        UPDATE study SET uuid = '{uuid.uuid5(uuid.NAMESPACE_URL, path)}', name = '{name}',
            created_utc_us = created_utc_us + {shift}, finished_utc_us = finished_utc_us + {shift};
        UPDATE session SET start_utc_us = start_utc_us + {shift}, end_utc_us = end_utc_us + {shift};
        UPDATE trial SET start_utc_us = start_utc_us + {shift}, end_utc_us = end_utc_us + {shift};
        UPDATE cluster SET version = '{version}', uuid = '{cluster}';
        INSERT OR REPLACE INTO effective_setting
            SELECT cluster_id, node_id, 'cluster.publish.timeout', '{timeout}', 'node' FROM node""")
    reseal(db)
    db.close()
    if kind == "rejected":
        rejoin("sign", path, "--name", "A. Person", "--decision", "rejected", "--comment", "wrong cluster")
    return path


def levels(rng, n, first, second):
    """Returns one level for each of n drills. It usually stays, but may change once, or alternate."""
    change = rng.randrange(n)
    return rng.choice(3 * [n * [first]] + [change * [first] + (n - change) * [second], (n * [first, second])[:n]])


def make_mix(seed):
    """Returns the files of the drills, in random order, the file and name of each cluster's last drill, and the
    clusters with a failure that nothing clears."""
    rng = random.Random(seed)
    n, naming = rng.choice([2, 3, 4, *range(1, 13)]), rng.choice(NAMINGS)
    kinds = levels(rng, n, "quick", rng.choice(list(PASSING)))
    for _ in range(rng.choice([0, 1, 1, 1, 2, n])):
        kinds[rng.randrange(n)] = rng.choice(["rto", *FAILING])
    versions, timeouts = levels(rng, n, "8.19.0", "8.19.1"), levels(rng, n, "30s", "5s")
    clusters = rng.choice([n * ["east"], rng.choices(["east", "west", "north"], k=n)])
    pathlib.Path(str(seed)).mkdir()
    files = [copy_drill(kinds[i], f"{seed}/d{i + 1}.sqlite", i, naming(i, n), versions[i], timeouts[i], clusters[i])
             for i in range(n)]
    return (rng.sample(files, n), {clusters[i]: (files[i], naming(i, n)) for i in range(n)},
            {clusters[i] for i in range(n) if kinds[i] in NEVER_CLEARED})


def sheet_headline(path):
    """The headline begins in the second row of the first sheet, and all its rows have the same style."""
    with zipfile.ZipFile(path) as book:
        rows = ElementTree.fromstring(book.read("xl/worksheets/sheet1.xml")).findall(".//{*}row")
        texts = ["".join(text.itertext()) for text in ElementTree.fromstring(book.read("xl/sharedStrings.xml"))]
    cells = [row[0] for row in rows if len(row) and row[0].get("t") == "s"]
    return " ".join(texts[int(cell[0].text)] for cell in cells if cell.get("s") == cells[1].get("s"))


def page_headline(*words):
    rejoin("page", *words, "-o", "out.html")
    heading = re.search("<h1.*?</h1>", pathlib.Path("out.html").read_text(encoding="utf-8"), re.S)[0]
    return html.unescape(re.sub("<.*?>", "", heading))


def headlines(files):
    rejoin("workbook", *files, "-o", "out.xlsx")
    return {"summary": rejoin("summary", *files).stdout.split("\n\n")[0], "workbook": sheet_headline("out.xlsx"),
            "page": page_headline(*files)}


def result_of(synopsis):
    return re.search("^result +(.*)", synopsis, re.M)[1]


def archive_result(recording):
    rejoin("archive", recording, "-o", f"{recording}.tar.gz")
    with tarfile.open(f"{recording}.tar.gz") as archive:
        readme = next(member for member in archive if member.name.endswith("/README.txt"))
        return result_of(archive.extractfile(readme).read().decode())


def check_overview(files, last_drills, uncleared, failed_files):
    headline = page_headline(*files, "--by", "cluster")
    names = [name for _, name in last_drills.values()]
    failed = {name if names.count(name) == 1 else f"{name} ({cluster})"
              for cluster, (file, name) in last_drills.items() if file in failed_files or cluster in uncleared}
    assert set(re.findall('"(.*?)"', headline)) == failed, (files, failed, headline)
    assert bool(FAILURE.search(headline)) == bool(failed), (files, headline)


def check_mix(seed):
    """Returns whether a drill has failed."""
    (files, last_drills, uncleared), merged = make_mix(seed), f"{seed}/all.sqlite"
    failed_files = [file for file in files if rejoin("gate", file, codes=(0, 1)).returncode]
    has_failed = bool(failed_files)
    if len(files) > 1:
        check_overview(files, last_drills, uncleared, failed_files)
    rejoin("merge", merged, *files)
    texts = {**headlines([merged] if seed % 2 else files), "verify": result_of(rejoin("verify", merged).stdout)}
    if seed % 5 == 0:
        texts["archive"] = archive_result(merged)
    for report, text in texts.items():
        assert bool(FAILURE.search(" ".join(text.split()))) == has_failed, (seed, report, has_failed, text)
    shutil.rmtree(str(seed))
    return has_failed


if __name__ == "__main__":
    simulate_each_kind()
    assert {check_mix(seed) for seed in range(int(sys.argv[1]), int(sys.argv[2]) + 1)} == {True, False}
