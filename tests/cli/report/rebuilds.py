"""Makes drills with factors.until: rebuilt in the current folder. See rebuilds.bats."""
import json
import subprocess
from typing import NamedTuple, Optional

import variants

CAUSE = "the master cannot allocate shard 3 of index logs (disk_threshold)"
# Stopping a node other than the master causes no election.
NO_ELECTION = """
    DELETE FROM metric WHERE metric NOT IN ('rejoin', 'redundancy', 'boot', 'rejoin_all', 'shutdown', 'write_gap');
    DELETE FROM master_change;
    UPDATE trial SET term_after = term_before, new_master_node_id = NULL;
"""


class Wait(NamedTuple):
    """A rebuild that was not seen to finish. The outcome None means that rejoin was killed."""
    seconds: Optional[int]
    outcome: Optional[str]
    is_given_up: bool = False


GIVEN_UP = Wait(97, "recovered", True)


def literal(value):
    return "NULL" if value is None else f"'{value}'"


def statements_of(trial, time, gb):
    wait = time if isinstance(time, Wait) else Wait(time, "recovered")
    lo_us = wait.seconds and wait.seconds * 10**6 - 100000
    hi_us = None if isinstance(time, Wait) else lo_us + 200000
    yield f"UPDATE trial SET outcome = {literal(wait.outcome)} WHERE trial_id = {trial}"
    yield f"""INSERT INTO rebuild (trial_id, node_id, shards, held_bytes, receivers, delay_us, least_us,
                                   had_write_copy, waited_us, fullest_node, fullest_used_bytes, fullest_total_bytes)
              VALUES ({trial}, 2, 12, {gb}e9, 2, 60e6, {60 + gb * 20}e6, 1, {literal(lo_us)},
                      'n3', {gb * 1.5}e9, 100e9)"""
    yield f"""WITH RECURSIVE poll (s) AS (SELECT 0 UNION ALL SELECT s + 1 FROM poll WHERE s < 30)
              INSERT INTO health_poll (health_key, took_us, status)
              SELECT ({trial} << 42) | (s * 1000000 << 7) | ordinal, 1000, 2 FROM poll, node"""
    if wait.is_given_up:
        yield f"""INSERT INTO incident (study_id, trial_id, kind, n, detail)
                  VALUES (1, {trial}, 'not_rebuilt', 1, '{CAUSE}')"""
    if not wait.outcome:
        yield f"DELETE FROM metric WHERE trial_id = {trial}"
    elif lo_us:
        yield f"""INSERT INTO metric
                  VALUES ({trial}, 'rebuild', 'fault_issued', '', {lo_us}, {literal(hi_us)}, {hi_us is None})"""


def rate(value, nodes="1", source="default"):
    """Returns SQL that records this recovery rate for the nodes that meet the condition."""
    return f"""INSERT OR REPLACE INTO effective_setting
               SELECT cluster_id, node_id, 'indices.recovery.max_bytes_per_sec', '{value}', '{source}'
               FROM node WHERE {nodes};"""


def named(node):
    """Returns SQL that gives the drill this level of factors.node."""
    return f"UPDATE arm SET factors = json_set(factors, '$.node', '{node}');"


def drill(file, *times, gb=28, require=("rebuild.max<30m",), schema=4, is_master=False, sql="", **arguments):
    """Returns the file of a drill with a trial for each time, which is in seconds or a Wait."""
    plan = {"schema": schema, "factors": {"until": "rebuilt"}, "study": {"require": require}}
    statements = [
        "" if is_master else NO_ELECTION,
        "UPDATE session SET tool_version = '1.8.0'",
        rate("40mb"),
        f"UPDATE study SET objective = NULL, plan_json = json_patch(plan_json, '{json.dumps(plan)}')",
        "UPDATE arm SET target = 'data', factors = json_set(factors, '$.target', 'data', '$.until', 'rebuilt')"]
    for trial, time in enumerate(times, 1):
        statements += statements_of(trial, time, gb)
    return variants.drill(file, options=["--trials", str(len(times)), "--lost-writes", "0"],
                          sql=";".join([*statements, sql]), **arguments)


def gate(*words):
    """Returns the verdict of the drill, and that of each requirement."""
    said = json.loads(subprocess.run(["rejoin", "gate", "--format=json", *words], stdout=subprocess.PIPE).stdout)
    return said["studies"][0]["drill_verdict"], {result["require"]: result["verdict"] for result in said["results"]}
