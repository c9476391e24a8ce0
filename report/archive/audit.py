#!/usr/bin/env python3
"""Checks a drill that rejoin recorded against the audit hash from your ticket, and prints its verdict.

    python3 audit.py ARCHIVE HASH...       (on Windows: py audit.py ARCHIVE HASH...)

ARCHIVE is the .tar.gz file, the unpacked folder, or a recording. Inside the
unpacked folder, you can leave it out. HASH is 64 letters and digits that
rejoin printed after the drill or after a sign-off. Take the latest one from
the ticket, never from the archive. Give one for each drill in the archive.

A forged archive can contain a forged script. Use a copy from rejoin's source
or package, or from an archive that you trust. Any copy checks any archive.

Exit codes:
    0  verified
    1  not verified: the recording was changed, or the hash does not prove it
    2  no hash, or a wrong argument
    3  the file cannot be read, or the check was interrupted
    4  partly verified: your hash does not cover all, or README.txt disagrees
"""

import sys

# Python looks for modules beside the script first, where a forged archive could supply its own hashlib.py.
if __name__ == "__main__" and not sys.flags.isolated and not getattr(sys.flags, "safe_path", False):
    del sys.path[0]

import collections
import contextlib
import datetime
import hashlib
import json
import math
import os
import posixpath
import re
import shutil
import sqlite3
import struct
import tarfile
import tempfile
import textwrap
import zlib
from typing import Any, Counter, Dict, Iterator, List, NamedTuple, Optional, Set, Tuple

VERIFIED, NOT_VERIFIED, USAGE, UNREADABLE, PARTLY_VERIFIED = range(5)

Row = Dict[str, Any]
Sections = Dict[str, List[Row]]


class Stop(Exception):
    """Ends the check with one line and an exit code."""

    def __init__(self, code: int, line: str) -> None:
        super().__init__(line)
        self.code = code


def require(holds: object, change: str) -> None:
    if not holds:
        raise Stop(NOT_VERIFIED, f"NOT VERIFIED: {change}. Do not trust these files.")


def quoted(text: object, most_bytes: int = 50) -> str:
    """Makes foreign text safe to print: it has no control characters, and is too short to reach the next line."""
    whole = "".join(c if c.isprintable() else "?" for c in " ".join(str(text).split())).replace('"', "'")
    short = whole.encode()[:most_bytes].decode(errors="ignore")
    return f'"{short}"' if short == whole else f'"{short}..."'


def count(n: int, noun: str) -> str:
    return f"{n} {noun}" if n == 1 else f"{n} {noun}s"


# ---- The seal. schema/SEAL.md in rejoin's source defines every byte, and a test compares these columns with it. ----

APPLICATION_ID = 0x524A494E
LATEST_FORMAT = 10700

# Each section has the order of its rows and its columns. "->" marks a reference to another row.
TRIAL_SECTIONS = {
    "trial": ("trial_id", """session_id-> arm_id-> cluster_id-> position block warmup base_us end_us start_utc_us
        end_utc_us anchor_error_us outcome reason diagnosis victim_node_id-> old_master_node_id-> new_master_node_id->
        old_ephemeral_id term_before term_after masters deposed masters_after joins drops"""),
    "step": ("step_id", """step_id-> session_id-> node_id-> action role undoes_step_id-> intent_us issued_us done_us
        gone_lo_us gone_hi_us error"""),
    "loss": ("round", """round taken n_lost voters_before left_out predicted worst survived voters_after
        reelection_lo_us reelection_hi_us cut_off_master other_master"""),
    "poll_count": ("node_id", "node_id-> due sent skipped ok http_error net_error timeout reconnects health"),
    "sample": ("sample_key", "sample_key late_us took_us outcome snapshot_id"),
    "snapshot": ("snapshot_id", "digest"),
    "write_probe": ("write_key", "due_us node number late_us took_us outcome"),
    "write_count": ("trial_id", "due sent skipped ok http_error net_error timeout found lost period_us end_us"),
    "health_poll": ("health_key", "done_us node took_us status"),
    "change_probe": ("sent_us", "sent_us node_id-> done_us acked"),
    "discovery_stat": ("node_id, name", "node_id-> name value"),
    "master_change": ("node_id, hi_us", "node_id-> lo_us hi_us old_master new_master term"),
    "metric": ("metric, origin, observer", "metric origin observer lo_us hi_us censored"),
    "log_event": ("node_id, line", """node_id-> line kind utc_us lo_us hi_us term state_version master about n_checks
        ago_ms text"""),
    "log_chunk": ("node_id", "node_id-> n_lines n_bytes lines"),
    "incident": ("incident_id", "kind n detail at_us"),
}
# Older formats lack these tables, so their sections are left out if they have no rows.
OPTIONAL_SECTIONS = {
    "cluster_state": ("moment", "moment health copies_started copies_recovering copies_unassigned nodes"),
    "probe": ("name", "name kind subject required period_us end_us due sent skipped slowest_us"),
    "probe_interval": ("probe, number", """probe number state alert labels detail n_answers begin_lo_us begin_hi_us
        end_lo_us end_hi_us"""),
    "amount": ("trial_id", """documents shards held_bytes shards_reused reused_bytes shards_copied copied_bytes exact
        note"""),
    "old_master_probe": ("sent_us", "sent_us node_id-> done_us acked"),
}
STUDY_SECTIONS = {
    "study": ("study_id", """uuid name objective operator plan_file plan_text plan_json plan_sha256 seed trials_planned
        created_utc_us finished_utc_us hypothesis rto_us scope environment approver ticket remarks"""),
    "session": ("session_id", """tool_version command_line libraries host kernel cpu n_cpu memory_bytes sysctls pid
        work_dir start_mono_us start_utc_us start_error_us end_mono_us end_utc_us end_error_us ended_by clock_source
        start_synchronised start_est_error_us start_max_error_us end_synchronised end_est_error_us end_max_error_us
        reason account trials head_before"""),
    "cluster": ("cluster_id", "label driver uuid product version master_eligible n_nodes settings n_indices insecure"),
    "node": ("node_id", "cluster_id-> ordinal name http_url master_eligible roles persistent_id version jvm"),
    "arm": ("arm_id", "ordinal cluster master_eligible fault target factors"),
    "effective_setting": ("cluster_id, node_id, name", "cluster_id-> node_id-> name value source"),
    "step": ("step_id", """session_id-> trial_id-> node_id-> action role undoes_step_id-> intent_us issued_us done_us
        gone_lo_us gone_hi_us undone_us error"""),
    "incident": ("incident_id", "kind n detail at_us"),
}
SIGN_OFF = ("sign_off_id", "name decision comment finding owner due signed_utc_us account host tool_version head")

REQUIRED_TABLES = {*TRIAL_SECTIONS, *STUDY_SECTIONS, "sign_off", "seal", "study_seal"}
KNOWN_TABLES = {*REQUIRED_TABLES, *OPTIONAL_SECTIONS, "interim_seal"}
NUMBERED_TABLES = "study session cluster node arm trial step snapshot incident sign_off".split()
JUDGED_TABLES = "trial loss metric incident write_count probe".split()

OF_CLUSTERS = "cluster_id IN (SELECT cluster_id FROM cluster WHERE study_id = :study)"
OF_STUDY = {"node": OF_CLUSTERS, "effective_setting": OF_CLUSTERS,
            "step": "session_id IN (SELECT session_id FROM session WHERE study_id = :study)",
            "incident": "study_id = :study AND trial_id IS NULL"}
TIME_AND_NODE = (1 << 42) - 1  # The bits above these in a key are the trial.
IN_TRIAL = f"BETWEEN :trial << 42 AND (:trial << 42) + {TIME_AND_NODE}"
OF_TRIAL = {"sample": f"sample_key {IN_TRIAL}", "write_probe": f"write_key {IN_TRIAL}",
            "health_poll": f"health_key {IN_TRIAL}", "incident": "study_id = :study AND trial_id = :trial"}

ELSEWHERE = object()  # a reference to a row that is not in the study


def u64(n: int) -> bytes:
    return struct.pack(">Q", n & (2**64 - 1))


def leb128(n: int) -> bytes:
    n &= 2**64 - 1
    out = bytearray()
    while n >= 0x80:
        out.append(n & 0x7F | 0x80)
        n >>= 7
    out.append(n)
    return bytes(out)


def value(v: object) -> bytes:
    if v is None:
        return b"\x00"
    if isinstance(v, int):
        return b"\x01" + u64(v)
    if isinstance(v, str):
        text = v.encode(errors="surrogateescape")
        return b"\x02" + u64(len(text)) + text
    if isinstance(v, bytes):
        return b"\x03" + u64(len(v)) + v
    if v is ELSEWHERE:
        return b"\x07"
    raise TypeError("rejoin stores no such value")


def encoded(rows: List[Row]) -> List[bytes]:
    return [b"".join(map(value, row.values())) for row in rows]


def section(name: str, rows: List[bytes]) -> bytes:
    return b"\x04" + u64(len(name)) + name.encode() + b"".join(b"\x05" + row for row in rows) + b"\x06"


def sha(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def head_of(chain: bytes, record: Sections, n_trials: int, closed_utc_us: int) -> bytes:
    record_hash = sha(*(section(name, encoded(rows)) for name, rows in record.items()))
    return sha(chain, record_hash, u64(n_trials), u64(closed_utc_us))


def real_tables(db: sqlite3.Connection) -> Set[str]:
    """Leaves out views and virtual tables, which could give other rows to each reader."""
    return {name for name, in db.execute("SELECT name FROM sqlite_master WHERE type = 'table'"
                                         " AND sql LIKE 'CREATE TABLE %' AND name NOT GLOB 'sqlite_*'")}


def later_sections(db: sqlite3.Connection) -> Dict[str, Tuple[str, str]]:
    """Returns the sections of the tables that a later rejoin has added, which all follow one rule."""
    sections = {}
    for table in sorted(real_tables(db) - KNOWN_TABLES):
        names = [name for name, in db.execute("SELECT name FROM pragma_table_info(?) ORDER BY cid", (table,))]
        key = [name for name, in db.execute("SELECT name FROM pragma_table_info(?) WHERE pk ORDER BY pk", (table,))]
        require(key and "trial_id" in names and all(re.fullmatch("[a-z_0-9]+", name) for name in [table, *names]),
                f"the table {quoted(table)} was added to the recording")
        sections[table] = (", ".join(key), " ".join(name + "->" if name == "node_id" else name
                                                    for name in names if name != "trial_id"))
    return sections


class Study:
    """Computes the seal of one drill, and keeps the rows that it has hashed. The verdict uses no others."""

    def __init__(self, db: sqlite3.Connection, study_id: int) -> None:
        self.db, self.id = db, study_id
        tables = real_tables(db)
        self.optional = {name: layout for name, layout in OPTIONAL_SECTIONS.items() if name in tables}
        self.optional.update(later_sections(db))
        self.places: Dict[str, Dict[int, int]] = {}
        for table in ("session", "cluster", "node", "arm", "trial", "step"):
            ids = self.select(table, (f"{table}_id", f"{table}_id"), OF_STUDY.get(table, "study_id = :study"))
            self.places[table] = {row_id: place for place, (row_id,) in enumerate(ids, 1)}
        self.record = {name: self.rows(name, layout, OF_STUDY.get(name, "study_id = :study"))
                       for name, layout in STUDY_SECTIONS.items()}
        self.sign_offs: List[Row] = []
        self.trials: List[Sections] = []
        self.n_trial_rows: Counter[str] = collections.Counter()
        self.snapshots: Set[int] = set()

    def select(self, table: str, layout: Tuple[str, str], where: str, trial: int = 0) -> sqlite3.Cursor:
        order, columns = layout
        names = ", ".join(columns.replace("->", "").split())
        return self.db.execute(f"SELECT {names} FROM {table} WHERE {where} ORDER BY {order}",
                               {"study": self.id, "trial": trial})

    def rows(self, table: str, layout: Tuple[str, str], where: str, trial: int = 0) -> List[Row]:
        """A reference becomes the place of its row in the study: 1, 2, ..."""
        names = layout[1].replace("->", "").split()
        rows = [dict(zip(names, row)) for row in self.select(table, layout, where, trial)]
        for name, parent in re.findall(r"(\w*?([a-z]+)_id)->", layout[1]):
            for row in rows:
                if row[name] is not None:
                    row[name] = self.places[parent].get(row[name], ELSEWHERE)
        return rows

    def samples(self, trial: int, numbers: Dict[int, int]) -> Iterator[bytes]:
        """Numbers the snapshots in the order in which the samples first show them."""
        for key, late_us, took_us, outcome, snapshot in self.select(
                "sample", TRIAL_SECTIONS["sample"], OF_TRIAL["sample"], trial):
            number = 0 if snapshot is None else numbers.setdefault(snapshot, len(numbers) + 1)
            yield b"".join(map(leb128, (key & TIME_AND_NODE, late_us, took_us, outcome, number)))

    def trial_bytes(self, trial: int) -> bytes:
        numbers: Dict[int, int] = {}
        judged: Sections = {name: [] for name in JUDGED_TABLES}
        parts = []
        for name, layout in {**TRIAL_SECTIONS, **self.optional}.items():
            if name == "sample":
                data = list(self.samples(trial, numbers))
            elif name == "snapshot":
                digest = "SELECT (SELECT digest FROM snapshot WHERE snapshot_id = ?)"
                data = [value(self.db.execute(digest, (snapshot,)).fetchone()[0]) for snapshot in numbers]
                self.snapshots.update(numbers)
            else:
                rows = self.rows(name, layout, OF_TRIAL.get(name, "trial_id = :trial"), trial)
                data = encoded(rows)
                if name in judged:
                    judged[name] = rows
            self.n_trial_rows[name] += len(data)
            if data or name not in self.optional:
                parts.append(section(name, data))
        self.trials.append(judged)
        return b"".join(parts)

    def begin(self) -> bytes:
        return sha(value("rejoin seal 1"), value(self.record["study"][0]["uuid"]))

    def seals(self) -> Iterator[Tuple[int, int, bytes, bytes, int]]:
        """Yields trial_id, ordinal, hash, chain and sealed_utc_us of each sealed trial. The hashes are computed."""
        chain = self.begin()
        for trial, position, ordinal, sealed_utc_us in self.db.execute(
                "SELECT trial_id, position, ordinal, sealed_utc_us FROM seal JOIN trial USING (trial_id)"
                " WHERE study_id = ? ORDER BY trial_id", (self.id,)).fetchall():
            trial_hash = sha(self.trial_bytes(trial))
            chain = sha(chain, trial_hash, u64(ordinal), u64(position), u64(sealed_utc_us))
            yield trial, ordinal, trial_hash, chain, sealed_utc_us

    def head(self, chain: bytes, n_trials: int, closed_utc_us: int) -> bytes:
        return head_of(chain, self.record, n_trials, closed_utc_us)

    def sign_off_links(self) -> Iterator[bytes]:
        self.sign_offs = self.rows("sign_off", SIGN_OFF, "study_id = :study")
        link = self.begin()
        for row in encoded(self.sign_offs):
            link = sha(link, row)
            yield link


# ---- What each hash covers ----

class Covered(NamedTuple):
    """A drill as it was when rejoin printed a hash. The hash was computed from these very rows."""
    record: Sections
    trials: List[Sections]
    sign_offs: List[Row]


def earlier_record(present: Sections, detail: Any) -> Sections:
    """Returns the record as it was before the drill went on. Anybody can write the detail, so the result only counts
    if it gives the hash from the ticket."""
    record = {name: [dict(row) for row in rows] for name, rows in present.items()}
    for name in ("session", "cluster", "node", "step", "incident"):
        del record[name][detail[f"n_{name}s"]:]
    record["study"][0].update(trials_planned=detail["trials_planned"], finished_utc_us=detail["finished_utc_us"])
    for place in detail["open_steps"]:
        record["step"][place - 1]["undone_us"] = None
    for place, cluster in enumerate(record["cluster"], 1):
        cluster.update(zip(("product", "version"), detail["clusters"].get(f"c{place}", ())))
    for place, node in enumerate(record["node"], 1):
        node.update(zip(("roles", "persistent_id", "version", "jvm"), detail["nodes"].get(f"n{place}", ())))
    kept = {(place, name) for group in detail["settings"] for place in group["nodes"] for name in group["names"]}
    record["effective_setting"] = [
        row for row in record["effective_setting"] if row["node_id"] <= detail["n_nodes"]
        and (f"n{row['node_id']}" not in detail["nodes"] or (row["node_id"], row["name"]) in kept)]
    return record


def check_trials(study: Study, name: str) -> List[bytes]:
    """Returns the chain before the first trial and after each."""
    chains = [study.begin()]
    for trial, ordinal, trial_hash, chain, _ in study.seals():
        stored = study.db.execute("SELECT hash, chain FROM seal WHERE trial_id = ?", (trial,)).fetchone()
        require(ordinal == len(chains), f"a trial of the drill {name} was removed, added or moved")
        require(stored == (trial_hash, chain), f"trial {ordinal} of the drill {name} was changed after it was sealed")
        chains.append(chain)
    return chains


def hashes_of(study: Study) -> Dict[bytes, Covered]:
    """Checks the stored seal, and computes every hash that rejoin has printed for the drill."""
    name = quoted(study.record["study"][0]["name"])
    chains = check_trials(study, name)
    links = list(study.sign_off_links())
    stored = [link for link, in study.select("sign_off", ("sign_off_id", "hash"), "study_id = :study")]
    require(stored == links, f"a sign-off of the drill {name} was changed")
    heads = {}
    for incident in study.record["incident"]:
        if incident["kind"] == "earlier_head":
            with contextlib.suppress(ValueError, TypeError, LookupError, AttributeError):  # a forged detail
                detail = json.loads(incident["detail"])
                record, n = earlier_record(study.record, detail), detail["n_trials"]
                heads[head_of(chains[n], record, n, detail["closed_utc_us"])] = Covered(record, study.trials[:n], [])
    for head, n, closed_utc_us, last_link in study.select(
            "study_seal", ("study_id", "head n_trials closed_utc_us last_sign_off"), "study_id = :study"):
        require(n == len(study.trials) == len(study.places["trial"]),
                f"a trial of the drill {name} was removed or added")
        require(head == study.head(chains[-1], n, closed_utc_us),
                f"the plan or record of the drill {name} was changed after it was sealed")
        require(last_link == (links[-1] if links else None), f"a sign-off of the drill {name} was removed or added")
        heads[head] = Covered(study.record, study.trials, [])
    hashes = dict(heads)
    for n, (link, sign_off) in enumerate(zip(links, study.sign_offs), 1):
        # A link covers the drill only through the head that was signed, so the rows must give that head.
        if sign_off["head"] in heads:
            hashes[link] = heads[sign_off["head"]]._replace(sign_offs=study.sign_offs[:n])
    return hashes


def is_only_named(study: Study, wanted: bytes) -> bool:
    """Tells whether the recording names an earlier hash, but lacks what is needed to compute it again."""
    heads = {link: sign_off["head"] for link, sign_off in zip(study.sign_off_links(), study.sign_offs)}
    head = heads.get(wanted) or wanted
    kinds = {row["kind"] for row in study.record["incident"] if head.hex() in row["detail"]}
    if "earlier_head" in kinds:
        return False
    return bool(kinds & {"seal_reopened", "converted"}) or any(
        session["head_before"] == head for session in study.record["session"])


def check_format(db: sqlite3.Connection) -> bool:
    """Returns whether a later rejoin made the recording."""
    if db.execute("PRAGMA application_id").fetchone() != (APPLICATION_ID,):
        raise Stop(UNREADABLE, "This is another program's database, not a recording of rejoin.")
    tables = real_tables(db)
    if "health_change" in tables and "health_poll" not in tables:
        raise Stop(UNREADABLE, "rejoin 0.1.0 made this recording, so only 'rejoin verify' can check it.")
    names = {name for name, in db.execute("SELECT lower(name) FROM sqlite_master")}
    for table in sorted(REQUIRED_TABLES | (KNOWN_TABLES & names)):
        require(table in tables, f"the table {table} was removed from the recording, or replaced")
    is_later = bool(db.execute("PRAGMA user_version").fetchone()[0] > LATEST_FORMAT)
    for table in sorted(tables - KNOWN_TABLES):
        require(is_later, f"the table {quoted(table)} was added to the recording")
    # An index that does not match its table would show other rows to this script than to other readers.
    require(db.execute("PRAGMA integrity_check(1)").fetchone() == ("ok",), "the recording is damaged or was changed")
    return is_later


def check_snapshots(db: sqlite3.Connection) -> None:
    for digest, body in db.execute("SELECT digest, CAST(body AS BLOB) FROM snapshot"):
        require(digest == sha(body).hex(), "a recorded state of the cluster was changed")


def check_no_other_rows(db: sqlite3.Connection, studies: List[Study]) -> None:
    for table in NUMBERED_TABLES:
        n, least, most = db.execute(f"SELECT count(*), min(rowid), max(rowid) FROM {table}").fetchone()
        require(not n or (least, most) == (1, n), f"a row of the table {table} was removed, added or renumbered")
    n_read: Counter[str] = collections.Counter()
    for study in studies:
        for trial, in db.execute("SELECT trial_id FROM trial WHERE study_id = ? AND trial_id NOT IN"
                                 " (SELECT trial_id FROM seal)", (study.id,)).fetchall():
            study.trial_bytes(trial)  # No hash covers the last trial of an open drill, but its rows belong to it.
        n_read.update(study.n_trial_rows)
        n_read.update({name: len(rows) for name, rows in study.record.items()}, sign_off=len(study.sign_offs))
        n_read["step"] -= study.n_trial_rows["step"]  # They are in the record too.
    n_read["snapshot"] = len({snapshot for study in studies for snapshot in study.snapshots})
    for table, parent in (("seal", "trial"), ("study_seal", "study")):
        n_read[table], = db.execute(f"SELECT count(*) FROM {table} JOIN {parent} USING ({parent}_id)").fetchone()
    for table in sorted(real_tables(db) - {"interim_seal"}):
        require(db.execute(f"SELECT count(*) FROM {table}").fetchone() == (n_read[table],),
                f"the table {quoted(table)} has rows that belong to no drill")


# ---- The verdict. It follows report/findings/verdict.c in rejoin's source, and a test compares the two. ----

# The first one that applies is the verdict. Each has its words, and how a README's result begins.
VERDICTS = {
    "cluster_failed": ("Failed (cluster)", "Failed"),
    "node_left_down": ("Failed (node left down)", "Failed"),
    "objective_missed": ("Failed (objective)", "Failed"),
    "inconclusive": ("Inconclusive", "Inconclusive"),
    "rejected": ("Rejected", "Rejected"),
    "not_finished": ("Not finished", "So far"),
    "undecided": ("Undecided", "Undecided"),
    "passed": ("Passed", "Passed"),
    "recovered": ("Recovered (no objective)", ""),
    "watched": ("Watched", ""),
    "from_logs": ("From logs", ""),
}
FIRST_SCHEMA_WITH_VERDICT = 4
TIMED_OUT = ("no_reelection", "no_rejoin")
INCONCLUSIVE = ("gate_failed", "instrument_error")
ORIGINS = ("", "fault_issued", "start_issued")  # Each time counts from one of these.
# The times of which a minimum or maximum is judged here. Those of searches, alerts and checks are left to rejoin.
TIMES = {name: name for name in """lasting reelection rejoin redundancy node_away agreement usable detection spread
    write_gap boot rejoin_all shutdown recovery""".split()}
TIMES.update(failover="usable", green="redundancy")
# These mean nothing if a partition has cut off the quorum, but rejoin before 1.6.0 stored them.
TIMES_OF_SURVIVORS = "reelection agreement spread lasting usable recovery".split()


class Verdict(NamedTuple):
    name: str
    reason: str
    not_judged: List[str]


class Trial:
    def __init__(self, rows: Sections, record: Sections) -> None:
        row = rows["trial"][0]
        self.rows, self.arm, self.position, self.outcome = rows, row["arm_id"], row["position"], row["outcome"]
        self.is_warmup, self.is_noop = row["warmup"], record["arm"][self.arm - 1]["fault"] == "noop"
        self.n_lost = sum(writes["lost"] or 0 for writes in rows["write_count"])
        self.is_quorum_cut_off = self.has_kept_master = False
        if record["arm"][self.arm - 1]["fault"] == "partition" and rows["loss"] and row["old_master_node_id"]:
            loss, master = rows["loss"][0], record["node"][row["old_master_node_id"] - 1]["name"]
            voters = set(json.loads(loss["voters_before"]))
            self.is_quorum_cut_off = (2 * len(voters & set(json.loads(loss["taken"]))) > len(voters)
                                      and loss["survived"] != 0 and loss["other_master"] in (None, master))
            self.has_kept_master = loss["cut_off_master"] == master

    def has_ended(self) -> bool:
        return self.outcome not in (None, "aborted")

    def counts(self) -> bool:
        return self.has_ended() and not self.is_warmup

    def is_measured(self) -> bool:
        return self.counts() and self.outcome in ("recovered", *TIMED_OUT) and not self.is_noop

    def time_us(self, metric: str) -> Optional[Tuple[float, float]]:
        """Returns the least and the most that it can have been."""
        if self.is_quorum_cut_off and metric in TIMES_OF_SURVIVORS:
            return None
        for row in self.rows["metric"]:
            if row["metric"] == metric and not row["observer"] and row["origin"] in ORIGINS:
                return row["lo_us"], math.inf if row["censored"] > 0 else row["hi_us"]
        return None


def last_decision(sign_offs: List[Row]) -> Optional[Row]:
    return next((row for row in reversed(sign_offs) if row["decision"] in ("accepted", "rejected")), None)


def subject_of(requirement: str) -> str:
    return re.split(r"\W", requirement.strip())[0]


def bounds_of(name: str, figure: str, trials: List[Trial]) -> Tuple[float, float]:
    """Returns the least and the most that a count or a time in seconds can be in these trials; NaN if unknown."""
    if figure:
        times = [time for time in (trial.time_us(TIMES[name]) for trial in trials if trial.is_measured()) if time]
        extreme = max if figure == "max" else min
        return (extreme((lo / 1e6 for lo, _ in times), default=math.nan),
                extreme((hi / 1e6 for _, hi in times), default=math.nan))
    if name == "lost_writes":
        writes = [row for trial in trials for row in trial.rows["write_count"]]
        lost = sum(trial.n_lost for trial in trials) if writes else math.nan
        return lost, lost + sum(row["ok"] for row in writes if row["lost"] is None)
    outcomes = [trial.outcome for trial in trials]
    n = {"n": len(outcomes), "failed": len(outcomes) - outcomes.count("recovered"),
         "censored": sum(map(outcomes.count, TIMED_OUT))}[name] if trials else math.nan
    return n, n


def judge(requirement: str, arms: List[Row], trials: List[Trial]) -> str:
    """Returns met, missed or undecided; "" for what needs statistics. Each set-up must meet the requirement."""
    match = re.fullmatch(r"(?:(n|failed|censored|lost_writes)|(\w+)\.(min|max))([<>]=?|==?)([0-9.]+)(ms|s|m|)",
                         "".join(requirement.split()))
    if not match or (match[2] and match[2] not in TIMES):
        return ""
    limit = float(match[5]) * {"ms": 1e-3, "m": 60}.get(match[6], 1)
    results = set()
    for place, arm in enumerate(arms, 1):
        if match[2] and arm["fault"] == "noop":
            continue
        lo, hi = bounds_of(match[1] or match[2], match[3], [t for t in trials if t.arm == place and t.counts()])
        is_met, is_missed = {"<": (hi < limit, lo >= limit), "<=": (hi <= limit, lo > limit),
                             ">": (lo > limit, hi <= limit), ">=": (lo >= limit, hi < limit)
                             }.get(match[4], (lo == hi == limit, lo > limit or hi < limit))
        if is_missed:
            return "missed"
        results.add(is_met)
    return "met" if results == {True} else "undecided"


def trials_of(covered: Covered, schema: int) -> List[Trial]:
    """A trial that rejoin could not carry out or measure counts as aborted once it was repeated."""
    trials = [Trial(rows, covered.record) for rows in covered.trials]
    repeatable = INCONCLUSIVE if schema >= FIRST_SCHEMA_WITH_VERDICT else ("instrument_error",)
    last = {trial.position: trial for trial in trials if trial.has_ended()}
    for trial in trials:
        if trial.outcome in repeatable and last[trial.position] is not trial:
            trial.outcome = "aborted"
    return trials


# Each of these checks yields the verdicts that apply, with their reasons.
Findings = Iterator[Tuple[str, str]]


def check_requirements(results: Dict[str, str], trials: List[Trial]) -> Findings:
    has_unrecovered = any(trial.counts() and trial.outcome != "recovered" for trial in trials)
    for text, result in results.items():
        if result == "missed":
            # If the cluster is to blame for a failed trial, check_outcomes finds that.
            is_count_of_failures = subject_of(text) == "failed" and has_unrecovered
            yield ("inconclusive" if is_count_of_failures else "objective_missed",
                   f"the requirement {quoted(text)} was not met")
        elif result == "undecided":
            yield "undecided", f"the trials do not decide the requirement {quoted(text)}"
        elif result == "met":
            yield "passed", f"the requirement {quoted(text)} was met"
        else:
            yield "undecided", "this script cannot judge every requirement"
    if any(probe["required"] for trial in trials for probe in trial.rows["probe"]):
        yield "passed", "no required search, alert or check failed"


def check_objective(record: Sections, plan: Row, trials: List[Trial]) -> Findings:
    rto_us = record["study"][0]["rto_us"]
    if not rto_us:
        return
    # Plans of schema 1, and rejoin before 1.2.0, judge the time until there is a stable master.
    is_old = any(re.match(r"0\.|1\.[01]\.", session["tool_version"]) for session in record["session"])
    is_failover = plan.get("probe", {}).get("usable") and plan.get("schema", 1) > 1 and not is_old
    objective = f"{'a failover' if is_failover else 'a stable master'} within {rto_us / 1e6:.10g} s"
    n = n_met = n_missed = 0
    for trial in trials:
        first = trial.time_us("usable" if is_failover else "lasting") if trial.is_measured() else None
        times = [time for time in (first, trial.time_us("later_outage")) if time and trial.counts()]
        is_missed = any(lo > rto_us for lo, _ in times)
        if trial.is_measured() and trial.is_quorum_cut_off and not trial.has_kept_master:
            times.append((0, math.inf))  # The other side has failed over, or may have, but nothing timed that.
        # A trial that was cut short can miss the objective, but it cannot meet it.
        if is_missed or (times and trial.outcome in ("recovered", *TIMED_OUT)):
            n += 1
            n_missed += is_missed
            n_met += all(hi <= rto_us for _, hi in times)
    if n_missed:
        yield "objective_missed", f"{n_missed} of {count(n, 'measured trial')} missed the objective, {objective}"
    elif not n:
        yield "passed", f"no trial had a failover that could miss the objective, {objective}"
    else:
        name = "passed" if n == n_met else "undecided"
        yield name, f"{n_met} of {count(n, 'measured trial')} met the objective, {objective}"


def is_allowed(trial: Trial, limits: Dict[str, str], *subjects: str) -> bool:
    """A requirement such as failed<=1 says how many trials may fail. It does not count warm-ups."""
    results = [result for text, result in limits.items() if subject_of(text) in subjects]
    return trial.counts() and bool(results) and "missed" not in results


def check_outcomes(trials: List[Trial], limits: Dict[str, str]) -> Findings:
    """Warm-ups count too, because they stop real nodes."""
    failed = [trial.outcome for trial in trials if trial.has_ended() and trial.outcome != "recovered"
              and not is_allowed(trial, limits, "failed", "censored" if trial.outcome in TIMED_OUT else "failed")]
    n_inconclusive = sum(outcome in INCONCLUSIVE for outcome in failed)
    n_lost = sum(trial.n_lost for trial in trials if not is_allowed(trial, limits, "lost_writes"))
    if len(failed) > n_inconclusive:
        yield "cluster_failed", f"{count(len(failed) - n_inconclusive, 'trial')} did not recover as planned"
    if n_lost:
        yield "cluster_failed", f"the cluster lost {count(n_lost, 'acknowledged write')}"
    if n_inconclusive:
        yield "inconclusive", f"rejoin could not carry out or measure {count(n_inconclusive, 'trial')}"


def check_incidents(record: Sections, trials: List[Trial]) -> Findings:
    kinds = {row["kind"] for rows in [record] + [trial.rows for trial in trials] for row in rows["incident"]}
    if "left_worse" in kinds:
        yield "cluster_failed", "the cluster was not left as it was"
    if "unplanned" in kinds:
        yield "cluster_failed", "something unplanned happened"
    if "probe_failed" in kinds:
        yield "objective_missed", "a required search, alert or check failed"
    for incident in record["incident"]:
        match = re.search(r"its study record.*, nor (\d+) of its (\d+)", incident["detail"])
        if incident["kind"] == "sealed_later" and match:
            n_unsealed, n = int(match[1]), int(match[2])
            if any(trial.outcome == "recovered" for trial in trials[n - n_unsealed:n]):
                yield "undecided", "its results were only sealed later"


def check_end(covered: Covered, trials: List[Trial]) -> Findings:
    record = covered.record
    for step in record["step"]:
        driver = record["cluster"][record["node"][step["node_id"] - 1]["cluster_id"] - 1]["driver"]
        is_open = step["undone_us"] is None and step["undoes_step_id"] is None and step["role"] != "nothing"
        if is_open and driver not in ("local", "none"):
            is_hook = step["action"] == "after_rejoin"
            yield "node_left_down", "the runbook was not completed" if is_hook else "not every node was brought back"
    decision = last_decision(covered.sign_offs)
    if decision and decision["decision"] == "rejected":
        yield "rejected", "the last decision rejects the result"
    faults = {arm["fault"] for arm in record["arm"]}
    if not faults & {"watched", "logged"} and record["study"][0]["finished_utc_us"] is None:
        yield "not_finished", "not all planned trials were run"
    if faults - {"watched", "logged"} and not any(trial.counts() for trial in trials):
        yield "undecided", "no trial has finished"


def verdict_of(covered: Covered) -> Verdict:
    record = covered.record
    plan = json.loads(record["study"][0]["plan_json"])
    schema = plan.get("schema", 1)
    trials = trials_of(covered, schema)
    results = {text: judge(text, record["arm"], trials) for text in plan.get("study", {}).get("require") or []}
    limits = results if schema >= FIRST_SCHEMA_WITH_VERDICT else {}
    findings = [*check_objective(record, plan, trials), *check_requirements(results, trials),
                *check_outcomes(trials, limits), *check_incidents(record, trials), *check_end(covered, trials)]
    faults = {arm["fault"] for arm in record["arm"]}
    if faults & {"watched", "logged"}:  # Nobody planned these events, so there is nothing to pass.
        findings = [finding for finding in findings if finding[0] != "passed"]
        findings.append(("watched" if "watched" in faults else "from_logs", "these events were no drill"))
    elif not findings:
        findings.append(("recovered", "every trial recovered"))
    worst = min((name for name, _ in findings), key=list(VERDICTS).index)
    reasons = dict.fromkeys(reason for name, reason in findings if name == worst)
    return Verdict(worst, "; ".join(reasons), [text for text, result in results.items() if not result])


def other_result(readme: str, verdicts: List[Verdict]) -> str:
    """Returns what a README says in place of the verdicts, or "". Its result is that of the worst drill."""
    worst = min((verdict.name for verdict in verdicts), key=list(VERDICTS).index)
    is_judged = not any(verdict.not_judged for verdict in verdicts)
    result = re.search(r"^result +(.*)", readme, re.MULTILINE | re.IGNORECASE)
    if not result or (worst == "undecided" and not is_judged):
        return ""
    claim = next((start for _, start in VERDICTS.values() if start and result[1].startswith(start)), "")
    expected = [VERDICTS[worst][1]] if is_judged else [VERDICTS[worst][1], "Failed"]
    if claim not in expected and not (result[1].startswith("No trial has finished") and "Failed" not in expected):
        return result[1]
    of_each = re.search(r"^verdict +(.*(?:\n +.*)*)", readme, re.MULTILINE)
    if of_each and is_judged:
        lines = " ".join(of_each[1].split())
        claims = re.findall(": (" + "|".join(re.escape(words) for words, _ in VERDICTS.values()) + ")", lines)
        if claims != [VERDICTS[verdict.name][0] for verdict in verdicts]:
            return lines
    return ""


# ---- Reading the evidence. Only a copy in a temporary folder is opened. ----

RECORDING, README = "recording.sqlite", "README.txt"
MOST_TIMES = 200  # No archive of rejoin unpacks to so many times its size.
MOST_README_BYTES = 1 << 20


def copy_from_archive(path: str, copy: str) -> bytes:
    """Returns the README. No name in the archive is used as a path."""
    names: Set[str] = set()
    readme, room = b"", MOST_TIMES * os.path.getsize(path)
    with tarfile.open(path, ignore_zeros=True) as tar:  # Other programs unpack what follows a gap.
        for member in tar:
            if member.isdir():
                continue
            # Windows ignores the case of a name, and dots and spaces at its end.
            name = posixpath.basename(member.name.replace("\\", "/")).lower().rstrip(". ")
            room -= member.size
            require(room >= 0, "the archive unpacks to more than any that rejoin writes")
            content = tar.extractfile(member) if member.isfile() else None
            require(content, f"{quoted(member.name)} in the archive is not an ordinary file")
            if not content or not name.startswith((RECORDING, README.lower())) or name.endswith(":zone.identifier"):
                continue
            require(name not in names, f"the archive has {quoted(name)} twice")
            require(name == RECORDING or not name.startswith(RECORDING) or not member.size,
                    f"the archive has the file {quoted(name)}, which can change its recording")
            names.add(name)
            if name == RECORDING:
                with open(copy, "wb") as out:
                    shutil.copyfileobj(content, out)
            elif name == README.lower():
                readme = content.read(MOST_README_BYTES)
    if RECORDING not in names:
        raise Stop(UNREADABLE, f"This archive has no {RECORDING}, so rejoin did not make it.")
    return readme


def copy_recording(path: str, copy: str) -> bytes:
    """Returns the README beside it, if it is in an unpacked archive."""
    for journal in (os.path.realpath(path) + "-wal", os.path.realpath(path) + "-journal"):
        if os.path.isfile(journal) and os.path.getsize(journal):
            raise Stop(UNREADABLE, f"A -{journal.split('-')[-1]} file beside the recording can change its rows. Ask "
                                   "for the archive that 'rejoin archive' makes.")
    shutil.copyfile(path, copy)
    readme = os.path.join(os.path.dirname(path), README)
    if os.path.basename(path) != RECORDING or not os.path.isfile(readme):
        return b""
    with open(readme, "rb") as file:
        return file.read(MOST_README_BYTES)


def copy_evidence(path: str, copy: str) -> bytes:
    if os.path.isdir(path):
        if not os.path.isfile(os.path.join(path, RECORDING)):
            raise Stop(UNREADABLE, f"The folder {quoted(path, 200)} has no {RECORDING}. Name the folder that has it.")
        path = os.path.join(path, RECORDING)
    if not os.path.isfile(path):
        raise Stop(UNREADABLE, f"There is no file {quoted(path, 200)}. If its name has spaces, put it in quotes.")
    with open(path, "rb") as file:
        start = file.read(262)
    if start.startswith(b"SQLite format 3\0"):
        return copy_recording(path, copy)
    if start.startswith(b"\x1f\x8b") or start.endswith(b"ustar"):
        return copy_from_archive(path, copy)
    raise Stop(UNREADABLE, f"{quoted(path, 200)} is neither a .tar.gz archive nor a recording. If it is a zip file, "
                           "unpack it first.")


def open_copy(copy: str) -> sqlite3.Connection:
    if sqlite3.sqlite_version_info < (3, 31):
        raise Stop(UNREADABLE, f"This Python has SQLite {sqlite3.sqlite_version}, which is too old. Use a newer one.")
    if sqlite3.sqlite_version_info < (3, 37):
        # These versions do not know the word STRICT, which only matters for writing.
        with contextlib.closing(sqlite3.connect(copy)) as db:
            db.executescript("PRAGMA writable_schema = ON; UPDATE sqlite_master SET sql ="
                             " replace(replace(sql, ') STRICT,', ')'), ') STRICT', ')') WHERE type = 'table'")
    db = sqlite3.connect(copy)
    db.text_factory = lambda text: text.decode(errors="surrogateescape")
    db.execute("PRAGMA trusted_schema = OFF")
    db.execute("PRAGMA ignore_check_constraints = ON")
    return db


# ---- The report ----

class Report:
    """Nothing is printed before the whole file is checked, so a changed one never shows a verdict."""

    def __init__(self) -> None:
        self.lines: List[str] = []
        self.reservations: List[str] = []

    def add(self, label: str, text: str) -> None:
        self.lines += textwrap.wrap(text, 79, initial_indent=f"{label:12}", subsequent_indent=" " * 12,
                                    break_long_words=False, break_on_hyphens=False)


def date(utc_us: int) -> str:
    return str(datetime.date(1970, 1, 1) + datetime.timedelta(microseconds=utc_us))


def add_decision(report: Report, sign_offs: List[Row]) -> None:
    last = last_decision(sign_offs)
    if last:
        report.add("decision", f"{last['decision'].capitalize()} on {date(last['signed_utc_us'])} by "
                               f"{quoted(last['name'])}.")
    else:
        report.add("decision", "Your hash covers no acceptance or rejection.")
    n_open = sum(1 if row["owner"] else -1 for row in sign_offs if row["finding"])
    if n_open:
        report.add("findings", f"{n_open} still open.")


def add_later(report: Report, study: Study, covered: Covered) -> bool:
    """Returns whether anything came later."""
    sign_offs = study.sign_offs[len(covered.sign_offs):]
    later = [count(n, noun) for n, noun in ((len(study.places["trial"]) - len(covered.trials), "trial"),
                                            (len(study.record["session"]) - len(covered.record["session"]), "run"),
                                            (len(sign_offs), "sign-off")) if n]
    if covered.record is not study.record:
        later.append("changes to the drill's record")
    if not later:
        return False
    last = last_decision(sign_offs)
    rejection = " The last decision there rejects the drill." if last and last["decision"] == "rejected" else ""
    report.add("came later", f"{', '.join(later)}.{rejection} Your hash does not prove what came later, and the "
                             "verdict leaves it out. Ask for the latest hash.")
    return True


def add_drill(report: Report, study: Study, proofs: Dict[bytes, Covered]) -> Optional[Verdict]:
    """Returns the verdict if the hashes cover the whole drill."""
    row = study.record["study"][0]
    report.add("drill", quoted(row["name"]))
    if not proofs:
        report.add("no hash", "None of your hashes belongs to this drill, so nothing about it is proved.")
        report.reservations.append("a drill has no hash")
        return None
    report.add("begun", date(row["created_utc_us"]))
    for label in ("ticket", "environment"):
        if row[label]:
            report.add(label, quoted(row[label]))
    for proof, covered in proofs.items():
        report.add("hash", proof.hex())
        report.add("covers", f"The plan, {count(len(covered.trials), 'trial')} and "
                             f"{count(len(covered.sign_offs), 'sign-off')}.")
    # Each later head covers one more incident than the one before.
    covered = max(proofs.values(), key=lambda proof: len(proof.record["incident"]))
    covered = covered._replace(sign_offs=max((proof.sign_offs for proof in proofs.values()), key=len))
    verdict = verdict_of(covered)
    report.add("verdict", f"{VERDICTS[verdict.name][0]}: {verdict.reason}.")
    for text in verdict.not_judged:
        report.add("not judged", f"The requirement {quoted(text)}. Only rejoin can judge it.")
    add_decision(report, covered.sign_offs)
    if any(incident["kind"] == "sealed_later" for incident in covered.record["incident"]):
        report.add("note", "The drill was sealed later than it ran. Nothing is proved about the time in between.")
    if add_later(report, study, covered):
        report.reservations.append("more was recorded after your hash")
        return None
    return verdict


def add_readme(report: Report, readme: bytes, verdicts: List[Verdict]) -> None:
    """Earlier releases judged by other rules, so a README that disagrees need not be forged."""
    result = other_result(readme.decode(errors="replace"), verdicts)
    if not result:
        return
    report.add("WARNING", f"{README} gives another result: {quoted(result)}. It was changed, or an earlier "
                          "rejoin judged by other rules. Trust the verdict above.")
    report.reservations.append(f"trust the verdict above, but not {README}")


def audit(db: sqlite3.Connection, readme: bytes, wanted: List[bytes]) -> Tuple[int, List[str]]:
    is_later = check_format(db)
    studies = [Study(db, study_id) for study_id, in db.execute("SELECT study_id FROM study ORDER BY 1").fetchall()]
    hashes = [hashes_of(study) for study in studies]
    check_snapshots(db)
    check_no_other_rows(db, studies)
    for proof in wanted:
        if any(proof in of_study for of_study in hashes):
            continue
        if any(is_only_named(study, proof) for study in studies):
            raise Stop(NOT_VERIFIED, f"NOT VERIFIED: the recording names {proof.hex()[:8]}... as an earlier hash, but "
                                     "lacks what is needed to check it. That is normal if rejoin 1.4.0 or older "
                                     "continued the drill, or 0.1.0 recorded it. Ask for the latest hash.")
        require(False, f"the hash {proof.hex()[:8]}... does not match. Either the recording was changed, or this is "
                       "not its hash")
    report, verdicts = Report(), []
    for study, of_study in zip(studies, hashes):
        verdicts.append(add_drill(report, study, {proof: of_study[proof] for proof in wanted if proof in of_study}))
        report.lines.append("")
    if all(verdicts):
        add_readme(report, readme, [verdict for verdict in verdicts if verdict])
    if is_later:
        report.add("note", "A later rejoin made this recording, and may judge it by newer rules than this script.")
    report.add("proved", "What your hash covers is unchanged. The lines above come from it.")
    report.add("not proved", f"This check does not cover {README}, the web page, the workbook, the CSV files or any "
                             "other file. If they disagree with the verdict above, trust the verdict.")
    report.add("not proved", "No check can confirm that the recording machine and its clock were trustworthy, who "
                             "really signed, or that there is no later hash.")
    report.lines.append("")
    if report.reservations:
        return PARTLY_VERIFIED, report.lines + [f"PARTLY VERIFIED: {'; '.join(dict.fromkeys(report.reservations))}."]
    return VERIFIED, report.lines + ["VERIFIED: the recording is unchanged, so you can trust the verdict above."]


def check_copy(path: str, copy: str, wanted: List[bytes]) -> Tuple[int, List[str]]:
    try:
        readme = copy_evidence(path, copy)
        with contextlib.closing(open_copy(copy)) as db:
            return audit(db, readme, wanted)
    except Stop as stop:
        return stop.code, [str(stop)]
    except (OSError, EOFError, zlib.error, tarfile.TarError, sqlite3.Error) as error:
        return UNREADABLE, [f"Cannot read {quoted(path, 200)}, so nothing is proved: {quoted(error)}"]
    except Exception:  # A forged file can have a value of any type in any place.
        return NOT_VERIFIED, ["NOT VERIFIED: the recording has values that rejoin does not write. Do not trust it."]


def check(path: str, wanted: List[bytes]) -> Tuple[int, List[str]]:
    """Returns the exit code and the lines to print."""
    try:
        folder = tempfile.mkdtemp(prefix="rejoin-audit-")
    except OSError:
        return UNREADABLE, ["Cannot make a temporary folder, so nothing is proved. Set TMPDIR to a writable one."]
    try:
        return check_copy(path, os.path.join(folder, RECORDING), wanted)
    finally:
        shutil.rmtree(folder, ignore_errors=True)  # On Windows, a virus scanner may still have the copy open.


# ---- The command line ----

def digits_of(text: str) -> str:
    """People paste hashes with --head in front, in capitals, in groups, and with punctuation."""
    return re.sub(r"head|[\W_]", "", text.lower())


def parse_hashes(words: List[str]) -> List[bytes]:
    digits = digits_of(" ".join(words))
    if not digits:
        raise Stop(USAGE, "Without the audit hash from your ticket, nothing can be proved. Add it to the command: "
                          "audit.py ARCHIVE HASH")
    if not re.fullmatch("[0-9a-f]*", digits):
        raise Stop(USAGE, f"Expected a hash of 0-9 and a-f, got {quoted(' '.join(words))}. If a file name has spaces, "
                          "put it in quotes.")
    if len(digits) % 64:
        raise Stop(USAGE, f"Expected a hash of 64 characters, got {len(digits)}. Copy all of it from the ticket.")
    return [bytes.fromhex(digits[i:i + 64]) for i in range(0, len(digits), 64)]


def split_arguments(words: List[str]) -> Tuple[str, List[str]]:
    """Returns the evidence and the other words."""
    for i, word in enumerate(words):
        path = word.rstrip('"')  # Windows turns the \" at the end of a quoted folder into ".
        if os.path.exists(path):
            return path, words[:i] + words[i + 1:]
    if words and not re.fullmatch("[0-9a-f]*", digits_of(words[0])):
        return words[0], words[1:]
    for folder in (os.curdir, os.path.dirname(os.path.abspath(__file__))):
        if os.path.isfile(os.path.join(folder, RECORDING)):
            return folder, words
    raise Stop(USAGE, "Name the archive and the audit hash from your ticket: audit.py ARCHIVE HASH")


def say(lines: List[str]) -> None:
    encoding = sys.stdout.encoding or "ascii"
    print("\n".join(lines).encode(encoding, "replace").decode(encoding), flush=True)


def main(words: List[str]) -> int:
    if {"-h", "--help", "/?"} & set(words):
        say([str(__doc__).strip()])
        return 0
    is_asked = False
    try:
        path, words = split_arguments(words)
        if not words and os.path.exists(path) and sys.stdin.isatty() and sys.stdout.isatty():
            is_asked = True
            words = [input("Paste the audit hash from your ticket, and press Enter: ")]
        code, lines = check(path, parse_hashes(words))
    except Stop as stop:
        code, lines = stop.code, [str(stop)]
    say(lines)
    if is_asked and os.name == "nt":  # After a double click, the window closes with the script.
        input("Press Enter to close. ")
    return code


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except (KeyboardInterrupt, EOFError, OSError):
        print("Stopped before the end, so nothing is proved.", file=sys.stderr)
        sys.exit(UNREADABLE)
