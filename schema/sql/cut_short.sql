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
       a.target = 'cascade' OR EXISTS (SELECT * FROM round WHERE NOT predicted) AS takes_quorum,
       -- A command failed, or rejoin could not follow the node's return.
       EXISTS (SELECT * FROM step WHERE trial_id = ?1 AND error IS NOT NULL)
       OR EXISTS (SELECT * FROM temp.incident_of x CROSS JOIN incident i USING (incident_id)
                  WHERE x.trial_id = ?1 AND i.kind IN ('undo_repeated', 'undo_not_seen', 'no_contact', 'no_response')) AS is_return_in_doubt,
       -- From the fault until its undo began.
       coalesce((SELECT min(u.issued_us) - min(f.issued_us) FROM fault f JOIN step u ON u.undoes_step_id = f.step_id
                 WHERE u.trial_id = ?1 AND f.role IN ('ends', 'silences')), 0) AS down_us,
       -- A round of each_zone takes every node, but a repeated trial can find that the master has left its zone.
       CASE WHEN a.target = 'each_zone'
            THEN NOT EXISTS (SELECT * FROM trial o JOIN step p USING (trial_id)
                             WHERE o.study_id = t.study_id AND o.arm_id = t.arm_id AND NOT o.warmup
                                   AND o.outcome IN ('recovered', 'no_reelection', 'no_rejoin')
                                   AND p.node_id = o.old_master_node_id AND p.role IN ('ends', 'silences'))
            ELSE 0 END AS has_missed_master
FROM trial t
JOIN arm a USING (arm_id)
JOIN session e USING (session_id)
WHERE t.trial_id = ?1
      AND EXISTS (SELECT * FROM fault
                  WHERE CASE WHEN issued_us IS NULL THEN error IS NULL AND (role <> 'ends' OR gone_lo_us IS NOT NULL)
                             ELSE error IS NULL OR done_us IS NULL OR NOT EXISTS (SELECT * FROM round) END);

-- name: cut_short_metric
SELECT lo_us, hi_us, censored FROM metric WHERE trial_id = ?1 AND metric = ?2 AND origin = ?3 AND observer = '';

-- name: cut_short_lost_writes
-- The incident has the number even if study.require tolerates the loss, and write_count therefore lacks it.
SELECT e.tool_version, i.n
FROM trial t
JOIN session e USING (session_id)
CROSS JOIN temp.incident_of x ON x.trial_id = t.trial_id
CROSS JOIN incident i ON i.incident_id = x.incident_id AND i.kind = 'lost_writes'
WHERE t.trial_id = ?1;

-- name: cut_short_masterless
-- For how long the master-eligible survivors were seen without a master: the longest time that one of them showed none
-- (seen_us), but no longer than each of them may have had none (most_us). So a node that hangs meanwhile hides no outage,
-- and one that loses its master alone makes none. The changes only show a gap that has ended, and the metric ends at the undo.
WITH fault AS (SELECT * FROM step WHERE trial_id = ?1 AND undoes_step_id IS NULL AND issued_us IS NOT NULL),
     gap AS (SELECT node_id,
                    iif(new_master IS NULL, lead(lo_us) OVER of_node - hi_us, 0) AS seen_us,
                    iif(new_master IS NULL, lead(hi_us, 1, 1 << 60) OVER of_node, hi_us) - lo_us AS most_us
             FROM master_change
             WHERE trial_id = ?1 AND hi_us > (SELECT min(issued_us) FROM fault)
             WINDOW of_node AS (PARTITION BY node_id ORDER BY hi_us)),
     survivor AS (SELECT max(coalesce(max(g.seen_us), 0), coalesce(max(m.lo_us), 0)) AS seen_us, coalesce(max(g.most_us), 0) AS most_us
                  FROM trial t
                  JOIN node n USING (cluster_id)
                  LEFT JOIN gap g ON g.node_id = n.node_id
                  LEFT JOIN metric m ON m.trial_id = ?1 AND m.metric = 'masterless' AND m.observer = n.name
                  WHERE t.trial_id = ?1 AND n.master_eligible AND n.node_id NOT IN (SELECT node_id FROM fault)
                  GROUP BY n.node_id)
SELECT coalesce(min(max(seen_us), min(most_us)), 0) AS us FROM survivor;
