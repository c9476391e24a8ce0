"""Makes studies that put one cluster into variants or sizes, as one drill each. See studies.bats."""
import csv
import html
import json
import pathlib
import re
import sqlite3
import subprocess
import sys
import zlib

from variants import TESTS, drill, first_sheet, rejoin

KEEP_IDLE, RATE = "transport.tcp.keep_idle", "indices.recovery.max_bytes_per_sec"
KEEP_ALIVES = {"slow": {}, "keep-alives": {KEEP_IDLE: "5"}}
RATES = {"40mb": {RATE: "40mb"}, "200mb": {RATE: "200mb"}}
LEFT_OPEN = "UPDATE step SET undone_us = NULL WHERE action = 'vary';"


def late(label, seconds):
    """Returns SQL that makes the failovers of a variant take longer."""
    return f"""UPDATE metric SET lo_us = lo_us + {seconds}000000, hi_us = hi_us + {seconds}000000
               WHERE metric = 'lasting' AND trial_id IN (SELECT trial_id FROM v_trial WHERE cluster = '{label}');"""


def incident(kind, detail, trial="NULL"):
    return f"INSERT INTO incident (study_id, trial_id, kind, n, detail) VALUES (1, {trial}, '{kind}', 1, '{detail}');"


def variant_sql(cluster, label, levels, settings, changes, held_bytes):
    """Turns a cluster into a variant, which is applied for a minute before each of its trials."""
    trials = f"FROM trial WHERE cluster_id = {cluster}"
    return f"""
        UPDATE cluster SET label = '{label}', master_eligible = 3, settings = '{json.dumps(levels)}'
            WHERE cluster_id = {cluster};
        UPDATE arm SET cluster = '{label}', master_eligible = 3,
            factors = json_patch(factors, '{json.dumps(levels | {"master_eligible": 3})}')
            WHERE arm_id IN (SELECT arm_id {trials});
        INSERT OR REPLACE INTO effective_setting SELECT cluster_id, node_id, key, value, 'node'
            FROM node, json_each('{json.dumps(settings)}') WHERE cluster_id = {cluster};
        INSERT INTO step (session_id, node_id, action, role, intent_us, issued_us, done_us)
            SELECT 1, victim_node_id, 'apply', 'nothing', base_us, base_us, base_us + 60000000 {trials};
        INSERT INTO variant_application
            SELECT trial_id, base_us, '{json.dumps(changes)}', '{json.dumps(settings)}', 3, 1, 2, 0, {held_bytes}
            {trials};"""


def study(variants=KEEP_ALIVES, by_hook=True, metric=None, faults="stop", held_bytes=None, sql=""):
    """variants has the settings of each label. The study has six rounds, and has restored the cluster."""
    names = sorted({name for settings in variants.values() for name in settings})
    values = {name: list(dict.fromkeys(settings.get(name) for settings in variants.values())) for name in names}
    factors = {"variant": list(variants)} if by_hook else {"settings": values}
    plan = {"cluster": {"driver": "command"}, "factors": factors, "study": {"metric": metric}}
    changes = {name: [None, "changed"] for name in names}
    script = f"""
        UPDATE study SET plan_json = json_patch(plan_json, '{json.dumps(plan)}');
        INSERT INTO cluster (study_id, label, driver, master_eligible, n_nodes, settings)
            VALUES (1, '(as found)', 'command', 3, 6, '{{"settings":{{}},"bytes":0}}');
        INSERT INTO step (session_id, node_id, action, role, intent_us, undone_us)
            VALUES (1, 1, 'vary', 'changes', 1, 2);"""
    for i, (label, settings) in enumerate(variants.items()):
        script += variant_sql(i + 1, label, {"variant": label} if by_hook else settings, settings, changes,
                              held_bytes[i] if held_bytes else 0)
    # Each size gets a cluster, which then becomes a variant.
    sizes = ",".join(str(3 + i) for i in range(len(variants)))
    return drill(options=["--sizes", sizes, "--nodes", "6", "--trials", "6", "--faults", faults], sql=script + sql)


def study_of_sizes(driver="command", host="' || name || '", sql=""):
    """The sizes 3, 4 and 5 of one cluster have six rounds. All their nodes hold data, and have their own host."""
    plan = {"cluster": {"driver": driver, "resize": True}}
    script = f"""
        UPDATE study SET plan_json = json_patch(plan_json, '{json.dumps(plan)}');
        UPDATE node SET http_url = 'http://{host}:' || (9200 + ordinal);
        INSERT INTO cluster (study_id, label, driver, master_eligible, n_nodes, settings)
            VALUES (1, '(as found)', '{driver}', 5, 5, '{{"settings":{{}},"bytes":0}}');
        INSERT INTO step (session_id, node_id, action, role, intent_us, undone_us)
            VALUES (1, 1, 'vary', 'changes', 1, 2);
        INSERT INTO step (session_id, node_id, action, role, intent_us, issued_us, done_us)
            VALUES (1, 1, 'restore', 'nothing', 1, 1, 2);"""
    return drill(driver=driver, options=["--sizes", "3,4,5", "--nodes", "5", "--trials", "6"], sql=script + sql)


def logged(trial, line):
    """Returns SQL that makes this line the only log of a trial."""
    text = f"{line}\n".encode()
    return f"""DELETE FROM log_event WHERE trial_id = {trial};
               DELETE FROM log_chunk WHERE trial_id = {trial};
               INSERT INTO log_chunk SELECT trial_id, victim_node_id, 1, {len(text)}, x'{zlib.compress(text).hex()}'
                   FROM trial WHERE trial_id = {trial};"""


def first_screens(*files):
    """Returns the texts of the summary, the first sheet and the top of the page."""
    rejoin("page", "-q", *files, "-o", "page.html")
    top = pathlib.Path("page.html").read_text().split("<body>")[1].split("</header>")[0]
    page = " ".join(html.unescape(re.sub("<[^>]*>", "", top)).split())
    return text_of("summary", *files), " ".join(first_sheet(*files)), page


def overview(*files):
    """Returns the only row of list --clusters."""
    row, = csv.DictReader(rejoin("list", *files, "--clusters", "--format", "csv").splitlines())
    print(row)
    return row


def verdicts(file):
    """Returns the verdict of a study, and the output of audit.py, which must accept the archive's README."""
    rejoin("archive", "-q", file)
    head, = sqlite3.connect(file).execute("SELECT lower(hex(head)) FROM study_seal").fetchone()
    audit = subprocess.run([sys.executable, TESTS.parent / "report/archive/audit.py", file.replace("sqlite", "tar.gz"),
                            head], stdout=subprocess.PIPE, text=True)
    print(audit.stdout)
    assert audit.returncode == 0
    verdict = json.loads(rejoin("summary", file, "--format", "json"))["studies"][0]["verdict"]
    return verdict, " ".join(audit.stdout.split())


def readme(file):
    """Returns the README of the archive that verdicts has made, as one line."""
    words = ["tar", "-xOf", file.replace("sqlite", "tar.gz"), "--wildcards", "*/README.txt"]
    return " ".join(subprocess.check_output(words, text=True).split())


def text_of(*words, check=True):
    """Returns the output of rejoin as one line."""
    text = subprocess.run(["rejoin", *words], stdout=subprocess.PIPE, check=check, text=True).stdout
    print(text)
    return " ".join(text.split())


def reports(file):
    """Returns the texts of the full summary, the comparison, the first sheet and the page."""
    rejoin("page", "-q", file, "-o", "page.html")
    body = pathlib.Path("page.html").read_text().split("<body>")[1]
    page = " ".join(html.unescape(re.sub("<[^>]*>", "", body)).split())
    return text_of("summary", file, "--full"), text_of("compare", file), " ".join(first_sheet(file)), page
