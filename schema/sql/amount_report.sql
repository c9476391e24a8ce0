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
SELECT n.name, r.shards, r.held_bytes, r.delay_us, r.had_write_copy IS 0 AS lacked_write_copy, r.fullest_node,
       1.0 * r.fullest_used_bytes / r.fullest_total_bytes AS fullest_share,
       coalesce(m.lo_us, iif(?2 = 'fault_issued', r.waited_us, NULL), 0) AS waited_us,
       iif(m.lo_us IS NULL AND ?2 = 'fault_issued',
           (SELECT min(at_us) FROM incident WHERE trial_id = ?1 AND kind = 'rebuilt')
           - (SELECT min(gone_lo_us) FROM step WHERE trial_id = ?1 AND role = 'ends'), m.hi_us) AS finished_us
FROM rebuild r
JOIN node n USING (node_id)
LEFT JOIN metric m ON m.trial_id = ?1 AND m.metric = 'rebuild' AND m.origin = ?2 AND m.observer = ''
WHERE r.trial_id = ?1;
