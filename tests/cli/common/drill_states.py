"""What make-drill.py --state NAME changes in a finished drill, as SQL. :last is its last trial."""

import hashlib
import json

UNFINISHED = "UPDATE study SET finished_utc_us = NULL;"

# The last trial was cut off with its node down: only the intent is recorded.
CUT_OFF = (
    UNFINISHED
    + """
UPDATE cluster SET driver = 'command';
UPDATE step SET issued_us = NULL, done_us = NULL, undone_us = NULL WHERE trial_id = :last;
UPDATE trial SET outcome = NULL, end_us = NULL, victim_node_id = NULL, old_master_node_id = NULL,
    new_master_node_id = NULL, term_before = NULL, term_after = NULL, masters = NULL WHERE trial_id = :last;
DELETE FROM metric WHERE trial_id = :last;
DELETE FROM master_change WHERE trial_id = :last;
DELETE FROM poll_count WHERE trial_id = :last;
"""
)

# A sample of node n1 to n3 every 20 ms for 15 s, but none from 4 s to 9 s.
SAMPLES = """
INSERT INTO snapshot (snapshot_id, digest, master_id, master_name, term, n_members, body)
    VALUES (1, 'a', 'id30', 'n1', 5, 3, '{}');
WITH RECURSIVE slot (ms) AS (SELECT 20 UNION ALL SELECT ms + 20 FROM slot WHERE ms < 15000)
INSERT INTO sample SELECT (:last << 42) | ((ms * 1000 + node * 50) << 7) | node, 0, 450, 0, 1
    FROM slot, (SELECT 0 AS node UNION SELECT 1 UNION SELECT 2)
    WHERE ms NOT BETWEEN 4000 AND 9000;
"""

STATES = {
    "interrupted": UNFINISHED
    + """
UPDATE trial SET outcome = 'aborted', reason = 'interrupted' WHERE trial_id = :last;
UPDATE session SET ended_by = 'interrupted';
""",
    "killed": CUT_OFF
    + "UPDATE session SET ended_by = NULL, end_mono_us = NULL, end_utc_us = NULL, end_error_us = NULL;",
    "full-disk": CUT_OFF
    + "UPDATE session SET ended_by = 'failed', reason = 'drill.sqlite: commit: no space left on the device';",
    "rejected": """
INSERT INTO sign_off (study_id, name, decision, comment, signed_utc_us, account, host, tool_version)
    VALUES (1, 'A. Person', 'rejected', 'wrong cluster', 1767312000000000, 'ops', 'bench-1', '1.1.0');
""",
    "disturbed": SAMPLES
    + """
UPDATE study SET plan_json = '{"poll":{"fast":"20ms","idle":"100ms","rejoin":"20ms","timeout":"1s"}}';
UPDATE poll_count SET due = 750, sent = 500, skipped = 250, ok = 500, http_error = 0, net_error = 0, timeout = 0
    WHERE trial_id = :last;
INSERT INTO incident (study_id, trial_id, kind, n, detail)
    SELECT 1, :last, 'skipped_polls', 250, name || ': polls were skipped because the previous request was still in progress'
    FROM node;
UPDATE metric SET hi_us = hi_us + 5000000
    WHERE trial_id = :last AND metric IN ('reelection', 'agreement', 'lasting');
""",
    # Three events: the master went, then a node that is not the master, then nothing happened.
    "watched": """
UPDATE study SET name = 'watch', objective = NULL, plan_file = NULL, trials_planned = 3;
UPDATE session SET command_line = '["rejoin","watch","--hosts","es1:9200","--db","drill.sqlite"]';
UPDATE arm SET fault = 'watched', target = 'none', factors = '{"fault":"watched","master_eligible":3,"target":"none"}';
DELETE FROM step;
DELETE FROM metric WHERE origin = 'start_issued' OR metric = 'shutdown';
UPDATE trial SET start_utc_us = 1767225600000000 + base_us - 999000000;
DELETE FROM metric WHERE trial_id = 2 AND metric <> 'node_away' OR trial_id = 3;
INSERT INTO metric (trial_id, metric, origin, observer, lo_us, hi_us, censored)
    SELECT trial_id, 'gaps', '', '', lo_us, hi_us, censored FROM metric WHERE metric = 'lasting' AND origin = 'fault_issued';
DELETE FROM master_change WHERE trial_id IN (2, 3);
UPDATE trial SET new_master_node_id = old_master_node_id, term_after = term_before,
    victim_node_id = (SELECT min(node_id) FROM node WHERE node_id <> old_master_node_id) WHERE trial_id = 2;
UPDATE trial SET victim_node_id = NULL, old_master_node_id = NULL, new_master_node_id = NULL, term_before = NULL,
    term_after = NULL, masters = NULL, reason = 'nothing happened' WHERE trial_id = 3;
INSERT INTO snapshot (snapshot_id, digest, master_id, master_name, term, n_members, body)
    SELECT 1, 'a', 'id', n.name, 5, 3, '{}' FROM trial t JOIN node n ON n.node_id = t.old_master_node_id WHERE t.trial_id = 2;
WITH RECURSIVE slot (ms) AS (SELECT 100 UNION ALL SELECT ms + 100 FROM slot WHERE ms < 15000)
INSERT INTO sample
    SELECT (2 << 42) | ((ms * 1000) << 7) | n.ordinal, 0, 450, 2 * is_away, iif(is_away, NULL, 1)
    FROM (SELECT ms, node_id, ordinal, node_id = (SELECT victim_node_id FROM trial WHERE trial_id = 2)
                     AND ms BETWEEN 5000 AND 12000 AS is_away
          FROM slot, node) n;
""",
}


def fill_snapshots(db):
    """Gives the snapshots above the body and digest that go with their columns."""
    rows = db.execute("SELECT snapshot_id, master_id, master_name, term, n_members FROM snapshot WHERE body = '{}'")
    for snapshot_id, master_id, master_name, term, n_members in rows.fetchall():
        others = [name for name, in db.execute("SELECT DISTINCT name FROM node WHERE name <> ?", (master_name,))]
        members = [(master_id, master_name)] + [(name, name) for name in others[:n_members - 1]]
        body = json.dumps({"master": master_id, "term": term, "voters": [],
                           "members": [{"id": key, "name": name, "roles": None} for key, name in members]})
        db.execute("UPDATE snapshot SET body = ?, digest = ? WHERE snapshot_id = ?",
                   (body, hashlib.sha256(body.encode()).hexdigest(), snapshot_id))


def put_into_state(db, name):
    last = db.execute("SELECT max(trial_id) FROM trial").fetchone()[0]
    db.executescript(STATES[name].replace(":last", str(last)))
    fill_snapshots(db)
