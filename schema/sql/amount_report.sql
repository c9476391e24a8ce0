-- What reports read of the data that a cluster held and copied.

-- name: report_amounts
-- Of trial ?1. The first columns are in the order of enum amount. Figures that are not exact are left out.
SELECT a.documents, a.shards, a.held_bytes,
       iif(a.exact, a.shards_reused, NULL) AS shards_reused, iif(a.exact, a.reused_bytes, NULL) AS reused_bytes,
       iif(a.exact, a.shards_copied, NULL) AS shards_copied, iif(a.exact, a.copied_bytes, NULL) AS copied_bytes,
       coalesce(a.shards, (SELECT copies_started FROM cluster_state WHERE trial_id = ?1 AND moment = 'before'), 0) > 0 AS has_shards,
       CASE (SELECT health FROM cluster_state WHERE trial_id = ?1 AND moment = 'before')
           WHEN 'green' THEN 3 WHEN 'yellow' THEN 2 WHEN 'red' THEN 1 ELSE 0 END AS health_before,
       iif(a.exact, NULL, a.copied_bytes) AS least_copied_bytes
FROM (SELECT 1)
LEFT JOIN amount a ON a.trial_id = ?1;

-- name: report_rebuild
-- Of trial ?1. ?2 is the origin of the times. A collector that was killed has stored no metric. The
-- incident rebuilt then bounds the time, together with the instant at which the stop was begun.
SELECT n.name, r.held_bytes, r.receivers, r.delay_us, r.least_us, r.had_write_copy IS 0 AS lacked_write_copy, r.fullest_node,
       1.0 * r.fullest_used_bytes / r.fullest_total_bytes AS fullest_share,
       coalesce(m.lo_us, iif(?2 = 'fault_issued', r.waited_us, NULL), 0) AS waited_us,
       iif(m.lo_us IS NULL AND ?2 = 'fault_issued',
           (SELECT min(at_us) FROM incident WHERE trial_id = ?1 AND kind = 'rebuilt')
           - (SELECT min(gone_lo_us) FROM step WHERE trial_id = ?1 AND role = 'ends'), m.hi_us) AS finished_us
FROM rebuild r
JOIN node n USING (node_id)
LEFT JOIN metric m ON m.trial_id = ?1 AND m.metric = 'rebuild' AND m.origin = ?2 AND m.observer = ''
WHERE r.trial_id = ?1;

-- name: report_data_nodes
-- The recorded nodes of cluster ?1. Frozen nodes hold no shard copies of their own.
SELECT n.roles IS NOT NULL AS has_roles,
       EXISTS (SELECT 1 FROM json_each(iif(json_valid(n.roles), n.roles, '[]'))
               WHERE value GLOB 'data*' AND value <> 'data_frozen') AS is_data,
       e.value AS rate, e.source IN ('persistent', 'transient') AS is_rate_stored
FROM node n
LEFT JOIN effective_setting e
    ON e.cluster_id = n.cluster_id AND e.node_id = n.node_id AND e.name = 'indices.recovery.max_bytes_per_sec'
WHERE n.cluster_id = ?1;

-- name: report_health_polls
-- Whether a node that stayed up in trial ?1 reported red health, and for how long none of them reported any. That is
-- NULL without polls.
WITH poll AS (SELECT done_us, status FROM health_poll
              WHERE health_key BETWEEN ?1 << 42 AND ((?1 + 1) << 42) - 1
                    AND node NOT IN (SELECT n.ordinal FROM rebuild r JOIN node n USING (node_id) WHERE r.trial_id = ?1)),
     mark AS (SELECT done_us FROM poll WHERE status > 0
              UNION ALL SELECT min(done_us) FROM poll
              UNION ALL SELECT max(done_us) FROM poll)
SELECT EXISTS (SELECT 1 FROM poll WHERE status = 1) AS was_red,
       iif(EXISTS (SELECT 1 FROM poll WHERE status > 0), max(gap_us), NULL) AS longest_gap_us
FROM (SELECT done_us - lag(done_us) OVER (ORDER BY done_us) AS gap_us FROM mark);
