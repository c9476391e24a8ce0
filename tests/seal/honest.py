#!/usr/bin/env python3
"""Does honest things to a recording in a random order, and checks every value that rejoin has given out for a ticket.

    honest.py SIM_FOLDER [--seeds 1-2] [--actions 8]

SIM_FOLDER is that of a running tests/fake/sim_cluster.py. After each action, all values must be genuine, and nobody may
have been accused. One row of a copy is edited, as tamper.py does, and the same actions go on with that copy.
It must never pass, and no value may be genuine once a row that it covers has changed, even under a new seal.
The same holds for the script for auditors.
"""

import argparse
import os
import random
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import canonical  # noqa: E402
import launder  # noqa: E402
import reseal  # noqa: E402
import tamper  # noqa: E402

ACCUSATION = re.compile("DOES NOT HOLD|NOT PROVED|(it|copy|recording) was changed|was altered|"
                        "seal was removed|Do not rely")
GIVEN_OUT = re.compile(r"audit hash[a-z ]*: ([0-9a-f]{64})")
ACTIONS = ["extend", "interrupt", "kill", "failed start", "heal", "resume", "sign", "sign", "merge", "archive", "copy",
           "VACUUM", "ANALYZE", "view"]
# The first value covers each of these rows.
FORGERIES = ["UPDATE study SET approver = 'Somebody Else'",
             "UPDATE session SET host = 'other' WHERE session_id = 1",
             "UPDATE node SET name = 'other' WHERE node_id = 1",
             "UPDATE arm SET factors = '{\"other\": 1}'",
             "UPDATE step SET undone_us = undone_us + 1 WHERE step_id = 1",
             "UPDATE trial SET diagnosis = 'other' WHERE trial_id = 1"]


class History:
    """A recording, the actions on it, and what rejoin has printed."""

    def __init__(self, sim, db):
        self.sim, self.db = sim, db
        self.trials, self.n_files = 1, 0
        self.values, self.printed = [], ""

    def note(self, text):
        self.printed += text
        self.values += [value for value in GIVEN_OUT.findall(text) if value not in self.values]

    def rejoin(self, *words):
        done = launder.rejoin(*words)
        self.note(done.stdout + done.stderr)
        return done.returncode == 0

    def run_words(self):
        resume = ["--resume"] if os.path.exists(self.db) else []
        # After a start that fails, the run waits until both limits are over.
        return ["run", f"{self.sim}/plan.yml", "--yes", "--db", self.db, *resume,
                "--set", f"trials={self.trials}", "--set", "pause.hold=0s",
                "--set", "limits.rejoin=1s", "--set", "limits.gate=5s"]

    def run_until_node_is_down(self, signal_number, start_fails):
        """Sends the signal while a node waits for its start."""
        self.trials += 1
        hold, fail = f"{self.sim}/start-waits", f"{self.sim}/start-fails"
        waiting = [f"{self.sim}/waits-n{i}" for i in (1, 2, 3)]
        for path in filter(os.path.exists, waiting):
            os.remove(path)
        self.rejoin("heal", self.db, "--yes")
        open(hold, "w").close()
        with tempfile.TemporaryFile("w+") as out:
            run = subprocess.Popen(["rejoin", *self.run_words()], stdin=subprocess.DEVNULL, stdout=out, stderr=out)
            while run.poll() is None and not any(map(os.path.exists, waiting)):
                time.sleep(0.01)
            if start_fails:
                open(fail, "w").close()
            run.send_signal(signal_number)
            os.remove(hold)
            run.wait()
            if start_fails:
                os.remove(fail)
            out.seek(0)
            self.note(out.read())

    def sql(self, statement):
        db = sqlite3.connect(self.db, isolation_level=None)
        db.execute(statement)
        db.close()

    def next_name(self):
        self.n_files += 1
        return f"{self.db.split('+')[0]}+{self.n_files}"

    def copy_to(self, path):
        source, target = sqlite3.connect(self.db), sqlite3.connect(path)
        source.backup(target)
        target.execute("PRAGMA journal_mode = DELETE")
        source.close()
        target.close()
        return path

    def act(self, action):
        new = self.next_name()
        if action in ("extend", "resume"):
            self.trials += action == "extend"
            self.rejoin(*self.run_words())
        elif action in ("interrupt", "kill", "failed start"):
            self.run_until_node_is_down(signal.SIGKILL if action == "kill" else signal.SIGINT, action != "interrupt")
        elif action == "heal":
            self.rejoin("heal", self.db, "--yes")
        elif action == "sign":
            self.rejoin("sign", self.db, "--name", "A. Person", "--decision", "accepted")
        elif action == "merge":
            # The copy that was made first is part of this one.
            if self.rejoin("merge", new, self.db.split("+")[0] + ".first", self.db):
                self.db = new
        elif action == "archive":
            if self.rejoin("archive", self.db, "-o", new + ".tar.gz"):
                with open(new, "wb") as out:
                    subprocess.run(["tar", "-xOf", new + ".tar.gz", "--wildcards", "*/recording.sqlite"],
                                   stdout=out, check=True)
                self.db = new
        elif action == "copy":
            self.db = self.copy_to(new)
        elif action == "view":
            self.sql(f"CREATE VIEW mine_{self.n_files} AS SELECT * FROM v_trial")
        else:
            self.sql(action)

    def verify(self, path=None):
        return launder.rejoin("verify", path or self.db, *(f"--head={value}" for value in self.values))

    def audit(self, path=None):
        """The script refuses a recording with a -wal file, so it gets a copy."""
        code, lines = canonical.check(path or self.copy_to(self.next_name()), list(map(bytes.fromhex, self.values)))
        return code, "\n".join(lines)


def latest_values(path):
    db = sqlite3.connect(path)
    values = db.execute("SELECT lower(hex(head)) FROM study_seal UNION SELECT lower(hex(last_sign_off)) FROM study_seal"
                        " JOIN sign_off o USING (head) WHERE o.hash = last_sign_off").fetchall()
    db.close()
    return {value for value, in values}


def check_honest(history):
    done, alone = history.verify(), launder.rejoin("verify", history.db)
    printed = history.printed + done.stdout + alone.stdout
    assert not ACCUSATION.search(printed), printed
    assert alone.returncode == (0 if latest_values(history.db) else 1), alone.stdout
    assert re.findall("^genuine +(.*)", done.stdout, re.M) == history.values, done.stdout + done.stderr
    assert done.returncode == (0 if set(history.values) <= latest_values(history.db) else 1), done.stdout
    code, said = history.audit()
    assert re.findall("^hash +(.*)", said, re.M) == history.values, said
    n_covered = [int(n or 0) for n in re.findall(r"^covers .*: its record(?:, (\d+) trial)?", done.stdout, re.M)]
    assert list(map(int, re.findall(r"^covers +The plan, (\d+) trial", said, re.M))) == n_covered, said
    is_latest = history.values[-1] in latest_values(history.db)
    assert code == (canonical.VERIFIED if is_latest else canonical.PARTLY_VERIFIED), said


def check_forgery(history, forgery):
    path = history.copy_to(history.next_name())
    db = tamper.connect(path)
    db.execute(forgery)
    reseal.reseal(db)
    db.close()
    done = history.verify(path)
    assert done.returncode == 1 and "genuine" not in done.stdout, f"{forgery}\n{done.stdout}"
    assert history.audit(path)[0] == canonical.NOT_VERIFIED, forgery


def check_edited(history, actions, rng):
    """history has a copy of its own, which gets one edit."""
    db = tamper.connect(history.db)
    has_head = db.execute("SELECT 1 FROM study_seal").fetchone()
    # No seal covers the trial that was under way when a collector was killed.
    tables = ["trial", "metric", "sample", "step", "incident", "session"] if has_head else []
    edits = [("change", table, name, kind) for table in tables + ["study", "node", "arm"]
             for name, kind, _ in tamper.columns(db, table)
             if name not in launder.FOLLOWED_BY_HEAL and db.execute(f"SELECT 1 FROM {table}").fetchone()]
    story = None
    while not story:
        try:
            story = tamper.tamper(db, rng, rng.choice(edits))
        except (sqlite3.IntegrityError, OverflowError):
            continue
    db.close()
    for action in [None] + actions:
        if action:
            history.act(action)
        assert not launder.holds_plainly(history.db), f"{story}, then {action}"
    done = history.verify()
    assert done.returncode != 0, f"{story}\n{done.stdout}"
    assert history.audit()[0] != canonical.VERIFIED, story


def try_seed(sim, seed, n_actions, folder):
    rng = random.Random(seed)
    actions = rng.sample(ACTIONS, n_actions) + ["heal"]
    edit_at = rng.randrange(n_actions)
    print(f"seed {seed}: {', '.join(actions)}; an edit after action {edit_at + 1}", flush=True)
    history, edited = History(sim, f"{folder}/honest"), History(sim, f"{folder}/edited")
    history.act("resume")
    assert history.values, history.printed
    history.copy_to(history.db + ".first")
    shutil.copy(history.db, edited.db + ".first")
    for i, action in enumerate(actions):
        history.act(action)
        check_honest(history)
        if i == edit_at:
            history.copy_to(edited.db)
            edited.trials, edited.values = history.trials, list(history.values)
    check_forgery(history, rng.choice(FORGERIES))
    check_edited(edited, actions[edit_at + 1:], rng)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("sim")
    parser.add_argument("--seeds", default="1-2")
    parser.add_argument("--actions", type=int, default=8)
    args = parser.parse_args()
    first, _, last = args.seeds.partition("-")
    for seed in range(int(first), int(last or first) + 1):
        with tempfile.TemporaryDirectory() as folder:
            try_seed(args.sim, seed, args.actions, folder)


if __name__ == "__main__":
    main()
