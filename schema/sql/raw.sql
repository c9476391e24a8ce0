-- The rows of `workbook --raw`. Seconds count from the fault of trial ?1, or from its start if nothing was done.

-- name: raw_samples
SELECT t.trial_id, n.name, (t.base_us - t.from_us + p.done_us - p.took_us - p.late_us) / 1e6 AS due_s,
       (t.base_us - t.from_us + p.done_us - p.took_us) / 1e6, p.took_us / 1e6,
       CASE p.outcome WHEN 0 THEN 'ok' WHEN 1 THEN 'http_error' WHEN 2 THEN 'net_error' ELSE 'timeout' END, p.snapshot_id
FROM (SELECT *, coalesce((SELECT min(issued_us) FROM step s WHERE s.trial_id = ?1 AND s.undoes_step_id IS NULL), base_us) AS from_us
      FROM trial
      WHERE trial_id = ?1) t
JOIN sample p ON p.sample_key BETWEEN ?1 << 42 AND (?1 << 42) + 4398046511103
LEFT JOIN node n ON n.cluster_id = t.cluster_id AND n.ordinal = p.node
ORDER BY due_s, p.node;

-- name: raw_writes
SELECT t.trial_id, n.name, (t.base_us - t.from_us + p.due_us) / 1e6, (t.base_us - t.from_us + p.due_us + p.late_us) / 1e6,
       p.took_us / 1e6,
       CASE p.outcome WHEN 0 THEN 'ok' WHEN 1 THEN 'http_error' WHEN 2 THEN 'net_error' ELSE 'timeout' END, p.number
FROM (SELECT *, coalesce((SELECT min(issued_us) FROM step s WHERE s.trial_id = ?1 AND s.undoes_step_id IS NULL), base_us) AS from_us
      FROM trial
      WHERE trial_id = ?1) t
JOIN write_probe p ON p.write_key BETWEEN ?1 << 42 AND (?1 << 42) + 4398046511103
LEFT JOIN node n ON n.cluster_id = t.cluster_id AND n.ordinal = p.node
ORDER BY p.write_key;

-- name: raw_snapshots
-- The variants of a study share their snapshots, so these get no label.
SELECT s.snapshot_id,
       coalesce((SELECT label FROM cluster c
                 WHERE c.uuid = s.cluster_uuid AND c.study_id NOT IN (SELECT study_id FROM cluster WHERE label = '(as found)')
                 LIMIT 1), s.cluster_uuid),
       s.master_name, s.term, s.version, s.n_members, whole_body(s.body) AS body
FROM snapshot s
ORDER BY s.snapshot_id;
