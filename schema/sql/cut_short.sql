-- What reports read of a trial that rejoin could not finish: see report/model/cut_short.h.

-- name: cut_short_fault
-- Has a row if the fault of trial ?1 may have taken effect. A collector that was killed has only stored its intent, and for
-- a stop also that it had begun. A fault that hit another process has an error, and no row in loss.
WITH fault AS (SELECT * FROM step WHERE trial_id = ?1 AND undoes_step_id IS NULL AND role <> 'nothing'),
     round AS (SELECT * FROM loss WHERE trial_id = ?1 AND json_valid(taken) AND json_valid(voters_before))
SELECT e.tool_version,
       NOT EXISTS (SELECT * FROM round) OR EXISTS (SELECT * FROM fault WHERE issued_us IS NOT NULL AND error IS NOT NULL) AS has_failed,
       EXISTS (SELECT * FROM round
               WHERE 2 * (SELECT count(*) FROM json_each(voters_before) WHERE value IN (SELECT value FROM json_each(taken)))
                     > json_array_length(voters_before)) AS takes_majority,
       a.target = 'cascade' OR EXISTS (SELECT * FROM round WHERE NOT predicted) AS takes_quorum
FROM trial t
JOIN arm a USING (arm_id)
JOIN session e USING (session_id)
WHERE t.trial_id = ?1
      AND EXISTS (SELECT * FROM fault
                  WHERE CASE WHEN issued_us IS NULL THEN error IS NULL AND (role <> 'ends' OR gone_lo_us IS NOT NULL)
                             ELSE error IS NULL OR done_us IS NULL OR NOT EXISTS (SELECT * FROM round) END);

-- name: cut_short_metric
SELECT lo_us, hi_us, censored FROM metric WHERE trial_id = ?1 AND metric = ?2 AND origin = ?3 AND observer = '';

-- name: cut_short_masterless
-- For how long every master-eligible survivor was surely without a master. The metric ends at the undo, and the changes
-- only show a gap that has ended, so each node gets the longer of the two.
WITH fault AS (SELECT * FROM step WHERE trial_id = ?1 AND undoes_step_id IS NULL AND issued_us IS NOT NULL),
     gap AS (SELECT node_id, hi_us, new_master, lead(lo_us) OVER (PARTITION BY node_id ORDER BY hi_us) - hi_us AS length_us
             FROM master_change
             WHERE trial_id = ?1 AND hi_us > (SELECT min(issued_us) FROM fault))
SELECT coalesce(min(max(
           coalesce((SELECT max(length_us) FROM gap WHERE gap.node_id = n.node_id AND new_master IS NULL), 0),
           coalesce((SELECT lo_us FROM metric WHERE trial_id = ?1 AND metric = 'masterless' AND observer = n.name), 0))), 0) AS us
FROM trial t
JOIN node n USING (cluster_id)
WHERE t.trial_id = ?1 AND n.master_eligible AND n.node_id NOT IN (SELECT node_id FROM fault);
