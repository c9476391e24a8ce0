#!/usr/bin/env python3
"""Compares what the script for auditors knows with rejoin.

    auditor.py columns           its sections are those of schema/SEAL.md, and its tables those of schema/schema.sql
    auditor.py verdicts FILE...  it verifies each recording, which may be an .xz file, and gives the verdict of list
    auditor.py random N          the same for N drills with random outcomes, objectives and requirements
    auditor.py rebuilds N        the same for rebuilds, and each requirement gets the limits of gate
    auditor.py bounds N          for N drills with random times and probes, each requirement gets the limits of gate
    auditor.py simulated N       for N simulated drills with random requirements, it gives the result of verify
"""

import csv
import json
import lzma
import math
import pathlib
import random
import re
import shutil
import sqlite3
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tests/seal"))
sys.path.insert(0, str(ROOT / "tests/cli/report"))
import canonical as audit  # noqa: E402
import rebuilds  # noqa: E402
from reseal import reseal  # noqa: E402

OUTCOMES = "no_reelection no_rejoin disturbed gate_failed gate_failed instrument_error instrument_error aborted".split()
REQUIREMENTS = ["failed=0", "failed<=1", "failed <= 2", "failed<50%", "censored<2", "censored=0", "n>=2", "n>2",
                "lost_writes=0", "lost_writes<9", "lasting.max<1m", "lasting.max<300ms", "reelection.min>=0.3s",
                "green.max<=60s", "failover.max<9s", "rejoin.max<1s", "lasting.p95<5s", "contested=0",
                "failed>=1", "failed<=90%", "censored<1e1 %", "first_alert.max<1m", "failed_checks=0", "incidents<9"]
EDITS = ["UPDATE trial SET outcome = :outcome WHERE trial_id = :trial"] * 5 + [
    "UPDATE trial SET outcome = :outcome, position = (SELECT max(position) FROM trial) WHERE trial_id = :trial",
    "UPDATE trial SET outcome = 'aborted'",
    "DELETE FROM metric WHERE metric IN ('usable', 'lasting')",
    "UPDATE write_count SET lost = 1, found = ok - 1 WHERE trial_id = :trial",
    "UPDATE write_count SET lost = NULL, found = NULL WHERE trial_id = :trial",
    "UPDATE metric SET hi_us = hi_us + 90000000 WHERE trial_id = :trial",
    "INSERT INTO metric VALUES (:trial, 'later_outage', '', '', 70000000, 71000000, 0) ON CONFLICT DO NOTHING",
    "INSERT INTO incident (study_id, trial_id, kind, n, detail) VALUES (1, :trial, :kind, 1, 'detail')",
    "INSERT INTO incident (study_id, kind, n, detail)"
    " VALUES (1, 'sealed_later', 1, 'its study record, nor 1 of its 6')",
    "INSERT INTO probe VALUES (:trial, 'shop', 'check', 'url', 1, 1000, 9, 0, 0, 0, 0) ON CONFLICT DO NOTHING",
    "INSERT INTO sign_off (study_id, name, decision, signed_utc_us, account, host, tool_version, head)"
    " VALUES (1, 'A. Person', 'rejected', 9, 'ops', 'h', '1.6.0', x'')",
    "UPDATE step SET undone_us = NULL WHERE trial_id = :trial",
    "UPDATE study SET finished_utc_us = NULL",
    "UPDATE arm SET fault = 'noop' WHERE arm_id = 1",
    "UPDATE arm SET fault = 'watched'",
    "UPDATE arm SET fault = 'logged'"]


def compare_sections(heading, sections):
    text = (ROOT / "schema/SEAL.md").read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]
    rows = re.findall(r"^\| `(\w+)` \| ([^|]*) \| ([^|]*) \|$", text, re.M)
    assert [name for name, _, _ in rows] == list(sections), heading
    for name, order, columns in rows:
        assert ("left out" in order) == (name in audit.OPTIONAL_SECTIONS), name
        assert order.startswith(sections[name][0]) or re.match("(the|as) ", order), name
        assert columns.split(", ") == sections[name][1].split() or name == "sample", name


def compare_columns():
    compare_sections("A trial", {**audit.TRIAL_SECTIONS, **audit.OPTIONAL_SECTIONS})
    compare_sections("A drill", audit.STUDY_SECTIONS)
    db = sqlite3.connect(":memory:")
    db.executescript((ROOT / "schema/schema.sql").read_text())
    assert audit.real_tables(db) == audit.KNOWN_TABLES
    assert db.execute("PRAGMA user_version").fetchone() == (audit.LATEST_FORMAT,)
    assert audit.numbers_of((ROOT / "VERSION").read_text()) == audit.LATEST_VERSION, "raise LATEST_VERSION in audit.py"


def verdict_of_script(path):
    """Returns the name of the verdict of the only drill, or None if the script says that it cannot tell."""
    db = sqlite3.connect(path)
    ticket, = db.execute("SELECT coalesce(last_sign_off, head) FROM study_seal").fetchone()
    db.close()
    code, lines = audit.check(path, [ticket])
    not_judged = [line for line in lines if line.startswith("not judged")]
    assert all("incidents" in line for line in not_judged), (path, lines)
    assert code == (audit.PARTLY_VERIFIED if not_judged else audit.VERIFIED), (path, lines)
    said = next(line[12:].split(":")[0] for line in lines if line.startswith("verdict"))
    if not_judged and said == "Not known":
        return None
    name, = (name for name, (words, _) in audit.VERDICTS.items() if words == said)
    return name


def compare_verdicts(*files):
    """Returns the verdicts that occurred."""
    paths = [unpacked(file, n) for n, file in enumerate(files)]
    listed = subprocess.check_output(["rejoin", "list", "--format", "csv", *paths], text=True)
    wanted = {row["file"]: row["verdict"] for row in csv.DictReader(listed.splitlines())}
    for path in paths:
        name = verdict_of_script(path)
        assert name in (None, wanted[path]), (path, name, wanted[path])
    return set(wanted.values())


def unpacked(file, n):
    path = f"{n}-{pathlib.Path(file).name.removesuffix('.xz')}"
    with (lzma.open if file.endswith(".xz") else open)(file, "rb") as source, open(path, "wb") as copy:
        shutil.copyfileobj(source, copy)
    return path


def random_drill(seed):
    rng = random.Random(seed)
    db = sqlite3.connect(shutil.copy("plain.sqlite", f"seed-{seed}.sqlite"))
    db.execute("PRAGMA synchronous = OFF")
    plan = {"schema": rng.choice([1, 3, 4, 4]), "probe": {"usable": True},
            "study": {"require": rng.sample(REQUIREMENTS, rng.choice([0, 0, 1, 1, 2]))}}
    db.execute("UPDATE study SET uuid = ?, plan_json = ?, rto_us = ?",
               (f"{seed:08}", json.dumps(plan), rng.choice([None, None, 400000, 60000000, 60000000])))
    db.execute("UPDATE session SET tool_version = ?", (rng.choice(["1.1.0", "1.6.0", "1.6.0"]),))
    db.execute("UPDATE cluster SET driver = ?", (rng.choice(["local", "command", "command"]),))
    for edit in rng.choices(EDITS, k=rng.choice([0, 1, 1, 2, 3])):
        db.execute(edit, {"trial": rng.randint(1, 6), "outcome": rng.choice(OUTCOMES),
                          "kind": rng.choice(["left_worse", "unplanned", "probe_failed"])})
    reseal(db)
    db.close()
    return f"seed-{seed}.sqlite"


def compare_random(n):
    subprocess.run([sys.executable, ROOT / "tests/cli/common/make-drill.py", "plain.sqlite", "--sizes", "3,4",
                    "--trials", "2", "--lost-writes", "0"], check=True)
    db = sqlite3.connect("plain.sqlite")
    db.executescript("INSERT OR IGNORE INTO metric SELECT trial_id, 'usable', origin, observer, lo_us + 300000,"
                     " hi_us + 300000, censored FROM metric WHERE metric = 'lasting'")
    db.close()
    # These drills have no variants. cli/report/studies.bats has that verdict.
    assert compare_verdicts(*map(random_drill, range(int(n)))) == set(audit.VERDICTS) - {"not_restored"}


def scatter_times(db, rng):
    """Gives the trials rejoin times that may drift, repeat, or time out early."""
    drift_us, step_us = rng.choice([0, 0, 20000, 300000]), rng.choice([1, 1, 500000])
    share_timed_out = rng.choice([0, 0, 0, 0.05, 0.3, 0.6, 1])
    for trial, in db.execute("SELECT trial_id FROM trial").fetchall():
        lo_us = round((rng.lognormvariate(15, 0.5) + trial * drift_us) / step_us) * step_us
        has_timed_out = rng.random() < share_timed_out
        db.execute("UPDATE metric SET lo_us = ?, hi_us = ?, censored = ? WHERE trial_id = ? AND metric = 'rejoin'",
                   (lo_us, None if has_timed_out else lo_us + rng.choice([0, 250000]), has_timed_out, trial))
    db.commit()


def keep_members(db, rng):
    """Makes the faults pauses, in some of which the node never left the cluster."""
    db.execute("UPDATE arm SET fault = 'pause'")
    for trial, in db.execute("SELECT trial_id FROM trial").fetchall():
        if rng.random() < 0.4:
            db.execute("UPDATE trial SET joins = ? WHERE trial_id = ?", (rng.choice([0, 0, 1]), trial))
            db.execute("UPDATE metric SET lo_us = 0, hi_us = 9000, censored = -1"
                       " WHERE trial_id = ? AND metric = 'rejoin'", (trial,))
    db.commit()


def drop_times(db, rng):
    """Deletes some times of one trial, which may have had no election."""
    trial, = rng.choice(db.execute("SELECT trial_id FROM trial").fetchall())
    for metric, in db.execute("SELECT DISTINCT metric FROM metric ORDER BY 1").fetchall():
        if rng.random() < 0.5:
            db.execute("DELETE FROM metric WHERE trial_id = ? AND metric = ?", (trial, metric))
    if rng.random() < 0.5:
        db.execute("UPDATE trial SET term_after = NULL WHERE trial_id = ?", (trial,))
    db.commit()


def random_probes(rng, trials):
    """Yields the lines of a script for add_probes.py. At most one trial was observed badly."""
    odd_trial = rng.choice(trials)
    for trial in trials:
        for name in ("search", "web-shop", "mail"):
            state = rng.choice(["slow", "partial", "failed"]) if name == "search" else "failed"
            call = f"probe({trial}, '{name}'"
            ways = [f"{call}, (3, '{state}'), (9, 'ok'))", f"{call}, (-8, 'unknown'), (-4, 'ok'), first=-9)"]
            if trial == odd_trial:
                ways += ["", f"{call}, first=5)", f"{call}, (5, 'unknown'))", f"{call}, (-1, 'unknown'))",
                         f"once({trial}, '{name}', '{state}')",
                         f"{call}); db.execute('UPDATE probe SET end_us = end_us + 9e6 WHERE trial_id = {trial}')"]
            yield rng.choice(ways)
        if trial != odd_trial or rng.random() < 0.5:
            yield f"metric({trial}, 'first_alert', {rng.randint(1, 50)}, {rng.choice([50, 60, 70, None])})"


def compare_with_gate(path, texts):
    said = subprocess.run(["rejoin", "gate", path, "--format=json", *(f"--require={text}" for text in texts)],
                          stdout=subprocess.PIPE).stdout
    results = json.loads(said)["results"]
    *_, covered = audit.hashes_of(audit.Study(sqlite3.connect(path), 1)).values()
    trials = audit.trials_of(covered, 1)
    for text in texts:
        requirement = audit.parse_requirement(text)
        set_ups = audit.set_ups_of(requirement, covered.record, trials) or [[]]
        limits = [limit for set_up in set_ups for limit in requirement.bounds(set_up)]
        wanted = [result[end] for result in results if result["require"] == text for end in ("lo", "hi")]
        assert len(limits) == len(wanted), (path, text)
        for limit, other in zip(limits, wanted):
            assert not math.isfinite(limit) if other is None else abs(limit - other) < 2e-6, (path, text, limit, other)


def compare_bounds(n):
    metrics = re.findall(r'ROW\(\w+, +"(\w+)"', (ROOT / "schema/types/metric.h").read_text())
    counts = re.findall(r'\[GATE_\w+\] = "(\w+)"', (ROOT / "schema/types/require.c").read_text())
    texts = [f"{name}.max<1s" for name in metrics if name != "masterless"]
    texts += [f"{name}=0" for name in [*counts, "failed_checks.web-shop"] if name != "incidents"]
    texts += [f"{name}.{figure}<1s" for name in ("rejoin", "first_alert") for figure in ("min", *audit.QUANTILES)]
    texts += ["failed<9%", "censored<9%", "contested<9%", "rejoin.min>1s", "rejoin.median>1s"]
    for seed in range(int(n)):
        rng, path = random.Random(seed), f"bounds-{seed}.sqlite"
        n_trials = [5, 7, 12, 13, 20, 30, 60, 61, 90, 370][seed % 10]
        subprocess.run([sys.executable, ROOT / "tests/cli/common/make-drill.py", path, "--sizes=3,4", f"--seed={seed}",
                        f"--trials={n_trials}", "--warmup=0", f"--failed={rng.choice([0, 0, 1])}",
                        f"--censored={rng.randint(0, 3)}"], check=True)
        db = sqlite3.connect(path)
        db.execute("UPDATE session SET tool_version = '2.2.0'")  # gate --require has the latest rules.
        scatter_times(db, rng)
        if seed % 2:
            drop_times(db, rng)
        if seed % 3 == 2:
            keep_members(db, rng)
        faulted = [trial for trial, in db.execute("SELECT DISTINCT trial_id FROM step")]
        db.close()
        subprocess.run([sys.executable, ROOT / "tests/cli/report/add_probes.py", path], check=True, text=True,
                       input="\n".join(random_probes(rng, faulted)))
        compare_with_gate(path, texts)


def random_rebuild(rng):
    seconds, outcome = rng.choice([20, 700, 2000, 9000]), rng.choice(["aborted", "instrument_error", "disturbed", None])
    return rng.choice([rebuilds.Wait(seconds, rng.choice([outcome, "recovered", "no_rejoin"]), is_given_up=True),
                       rebuilds.Wait(seconds, outcome), rebuilds.Wait(seconds, "aborted"),
                       rebuilds.Wait(None, "instrument_error")])


def compare_rebuilds(n):
    texts = ["rebuild.max<30m", "rebuild.max<=2h", "rebuild.min>1m", "rebuild.median<0.5h", "rebuild.p25<10m",
             "failed=0", "failed<=1", "failed<50%", "censored=0", "n>=2", "rejoin.max<1m"]
    paths = []
    for seed in range(int(n)):
        rng = random.Random(seed)
        share_odd = rng.choice([0, 0.2, 0.5, 1])
        trials = [random_rebuild(rng) if rng.random() < share_odd else rng.randint(60, 2200)
                  for _ in range(rng.choice([1, 1, 2, 3, 8, 14]))]
        sql = rng.choice(["", "", "UPDATE trial SET warmup = 1 WHERE trial_id = 1", "UPDATE study SET rto_us = NULL",
                          "UPDATE trial SET position = 1 WHERE trial_id = 2"])
        paths.append(rebuilds.drill(f"rebuild-{seed}", *trials, require=rng.sample(texts, rng.randint(0, 2)),
                                    schema=rng.randint(1, 4), is_master=rng.random() < 0.2, sql=sql))
        compare_with_gate(paths[-1], texts)
    assert compare_verdicts(*paths) >= {"cluster_failed", "objective_missed", "inconclusive", "undecided", "passed"}


def random_requirement(rng):
    """Six trials are enough for a plan with any of these."""
    operator = rng.choice(["<", "<=", "<=", "<=", ">", ">="])
    time = f"{rng.choice(['failover', 'reelection', 'not_green', 'rejoin'])}.{rng.choice(['min', 'median', 'max'])}"
    return rng.choice([f"{time}{operator}{rng.choice(['950ms', '1s', '3.1s', '1m'])}",
                       f"{rng.choice(['failed', 'censored', 'contested'])}{operator}{rng.choice([1, '50%', '90%'])}"])


def compare_simulated(n):
    seen = set()
    for seed in range(int(n)):
        rng, path = random.Random(seed), str(pathlib.Path(f"simulated-{seed}.sqlite").resolve())
        required = ",".join(random_requirement(rng) for _ in range(rng.randint(1, 2)))
        script = f"""$ cluster election={rng.choice([0.3, 0.7, 0.7, 5])}
$ run order.seed={seed} trials=6 limits.reelection=3s study.require=[{required}]
$ sql VACUUM INTO '{path}'
"""
        subprocess.run(["simulate", "--script"], input=script, text=True, stdout=subprocess.DEVNULL, check=True)
        result = audit.lines_of(subprocess.check_output(["rejoin", "verify", path], text=True), "result")
        name = verdict_of_script(path)
        assert audit.is_true_result(result, [name], ()), (seed, required, name, result)
        seen.add(name)
    assert seen >= {"cluster_failed", "objective_missed", "undecided", "passed"}, seen


if __name__ == "__main__":
    {"columns": compare_columns, "verdicts": compare_verdicts, "random": compare_random, "bounds": compare_bounds,
     "rebuilds": compare_rebuilds, "simulated": compare_simulated}[sys.argv[1]](*sys.argv[2:])
