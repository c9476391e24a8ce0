-- Sheets that 0.1.0 had. Times count from the fault of trial ?1, or from its start if nothing was done.

-- name: workbook_master_changes
SELECT t.trial_id, t.position, a.master_eligible, a.fault, n.name, coalesce(m.old_master, 'none'),
       coalesce(m.new_master, 'none'), m.term, ((m.lo_us + m.hi_us) / 2.0 - t.from_us) / 1e6, (m.hi_us - m.lo_us) / 2e6
FROM (SELECT *, coalesce((SELECT min(issued_us) FROM step s WHERE s.trial_id = ?1 AND s.undoes_step_id IS NULL), base_us) AS from_us
      FROM trial
      WHERE trial_id = ?1) t
JOIN arm a USING (arm_id)
JOIN master_change m USING (trial_id)
JOIN node n USING (node_id)
ORDER BY m.hi_us, n.ordinal;

-- name: workbook_log_events
SELECT t.trial_id, t.position, n.name, l.kind, ((l.lo_us + l.hi_us) / 2.0 - t.from_us) / 1e6, (l.hi_us - l.lo_us) / 2e6,
       l.term, l.master, l.about, w.diff_s, w.diff_error_s, substr(l.text, 1, 120)
FROM (SELECT *, coalesce((SELECT min(issued_us) FROM step s WHERE s.trial_id = ?1 AND s.undoes_step_id IS NULL), base_us) AS from_us
      FROM trial
      WHERE trial_id = ?1) t
JOIN log_event l USING (trial_id)
JOIN node n USING (node_id)
LEFT JOIN (SELECT * FROM v_witness WHERE trial_id = ?1) w ON w.observer = n.name AND w.line = l.line
ORDER BY l.utc_us, n.ordinal, l.line;

-- name: workbook_snapshots
-- The variants of a study share their snapshots, so these get no label.
SELECT s.snapshot_id,
       coalesce((SELECT label FROM cluster c
                 WHERE c.uuid = s.cluster_uuid AND c.study_id NOT IN (SELECT study_id FROM cluster WHERE label = '(as found)')
                 LIMIT 1), s.cluster_uuid),
       coalesce(s.master_name, 'none'), s.term, s.version, s.n_members,
       (SELECT group_concat(json_extract(value, '$.name'), ', ') FROM json_each(whole_body(s.body), '$.members')),
       (SELECT group_concat(coalesce((SELECT name FROM node n WHERE n.persistent_id = v.value LIMIT 1), v.value), ', ')
        FROM json_each(whole_body(s.body), '$.voters') v)
FROM snapshot s
ORDER BY s.snapshot_id;

-- name: workbook_nodes
SELECT study, cluster, product, version, ordinal, node, iif(master_eligible, 'yes', 'no'),
       replace(replace(replace(roles, '["', ''), '"]', ''), '","', ', '), http_url, persistent_id, jvm, cluster_uuid
FROM v_node;
