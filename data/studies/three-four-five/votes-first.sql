-- In how many trials did the new master change the voting configuration before it accepted rejoin's change?
-- A trial counts if a node showed other voters than before the fault, and did so before that change was acknowledged.
-- A sample's key begins with its trial, so a range of keys finds the samples of one trial quickly.
WITH failover AS MATERIALIZED (
    SELECT t.trial_id, t.master_eligible, t.base_us, c.done_us AS accepted_us,
           (SELECT min(issued_us) FROM step s WHERE s.trial_id = t.trial_id) AS fault_us
    FROM v_trial t JOIN change_probe c ON c.trial_id = t.trial_id AND c.acked
    WHERE NOT t.warmup
), shown AS MATERIALIZED (
    SELECT f.trial_id, f.master_eligible, json_extract(s.body, '$.voters') AS voters, max(p.done_us) AS last_us,
           f.base_us + p.done_us > f.fault_us AS is_after_fault
    FROM failover f
    CROSS JOIN sample p ON p.sample_key >= f.trial_id << 42 AND p.sample_key < (f.trial_id + 1) << 42
    JOIN snapshot s USING (snapshot_id)
    WHERE f.base_us + p.done_us < f.accepted_us
    GROUP BY f.trial_id, p.snapshot_id, is_after_fault
), before_fault AS (
    SELECT trial_id, master_eligible, voters, max(last_us) FROM shown WHERE NOT is_after_fault GROUP BY trial_id
)
SELECT master_eligible,
       count(*) AS trials,
       sum(EXISTS (SELECT * FROM shown s WHERE s.trial_id = b.trial_id AND s.is_after_fault AND s.voters <> b.voters)) AS votes_first
FROM before_fault b
GROUP BY 1;
