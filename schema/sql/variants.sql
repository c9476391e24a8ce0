-- The variants of a study: see schema/store/variants.h and collector/variant/variation.h.

-- name: variants_seen
-- Every application of study ?1 that a trial has followed: the variants in the plan's order, each with its first one first.
SELECT m.cluster AS label, a.changes, a.settings, coalesce(a.bytes_after, -1) AS held_bytes
FROM variant_application a
JOIN trial t USING (trial_id)
JOIN arm m USING (arm_id)
WHERE t.study_id = ?1
ORDER BY (SELECT min(ordinal) FROM arm WHERE study_id = ?1 AND cluster = m.cluster), t.trial_id;

-- name: variant_node
-- The node that the steps of a variant name.
SELECT n.node_id
FROM node n
JOIN cluster c USING (cluster_id)
WHERE c.study_id = ?1 AND c.label = ?2
ORDER BY c.cluster_id DESC, n.ordinal
LIMIT 1;

-- name: variation_to_restore
-- Has a row if session ?1 has not restored its cluster. No later session begins before that, so the last row with the
-- label ?2 is what this one has found.
SELECT p.step_id, e.study_id, e.work_dir, c.cluster_id, c.uuid, c.n_nodes,
       (SELECT settings FROM cluster WHERE study_id = e.study_id AND label = ?2 ORDER BY cluster_id DESC LIMIT 1) AS found
FROM open_step p
JOIN session e USING (session_id)
JOIN node n USING (node_id)
JOIN cluster c USING (cluster_id)
WHERE p.session_id = ?1 AND p.action = 'vary';

-- name: variants_maybe_in_force
-- The last variant that session ?1 has set successfully, and those that it has attempted since.
-- Without hooks.restore, a study restores the cluster by applying its first variant.
WITH applied AS (
    SELECT p.step_id, c.label, p.done_us IS NOT NULL AND p.error IS NULL AS has_worked
    FROM step p
    JOIN node n USING (node_id)
    JOIN cluster c USING (cluster_id)
    JOIN study s USING (study_id)
    WHERE p.session_id = ?1
          AND (p.action IN ('try', 'apply') OR p.action = 'restore' AND CASE WHEN json_valid(s.plan_json) THEN
               json_extract(s.plan_json, '$.hooks.apply') IS NOT NULL AND json_extract(s.plan_json, '$.hooks.restore') IS NULL END))
SELECT label, max(has_worked) AS has_worked
FROM applied
WHERE step_id >= (SELECT coalesce(max(step_id), 0) FROM applied WHERE has_worked)
GROUP BY label
ORDER BY min(step_id);

-- name: last_found
SELECT settings FROM cluster WHERE study_id = ?1 AND label = ?2 AND settings IS NOT NULL ORDER BY cluster_id DESC LIMIT 1;

-- name: hooks_of_session
-- settings is NULL unless a trial has followed the hook.
SELECT p.action = 'restore' AS is_restore, c.label AS label, p.error IS NOT NULL AS has_failed,
       p.done_us IS NOT NULL AND p.error IS NULL AS has_worked, p.done_us - p.issued_us AS duration_us,
       a.settings AS settings
FROM step p
JOIN node n USING (node_id)
JOIN cluster c USING (cluster_id)
LEFT JOIN variant_application a ON a.intent_us = p.intent_us AND a.trial_id IN (SELECT trial_id FROM trial WHERE session_id = ?1)
WHERE p.session_id = ?1 AND p.action IN ('apply', 'restore')
ORDER BY p.step_id;

-- name: restarts_by_hooks
SELECT count(*) FROM variant_application JOIN trial USING (trial_id) WHERE study_id = ?1 AND restarted > 0;

-- name: first_work_dir
SELECT work_dir FROM session WHERE study_id = ?1 ORDER BY session_id LIMIT 1;
