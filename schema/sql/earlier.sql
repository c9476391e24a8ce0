-- Earlier heads of a study: see schema/SEAL.md. ?1 is the study, and ?2 the detail of one of its incidents earlier_head.
-- Whatever a statement takes from ?2 in place of a row's own value, earlier_growth or earlier_changes must report.

-- name: earlier_keep
-- Adds no row if the study has no head. A later run makes the nodes of the driver local anew, so their rows never change.
WITH clusters AS (SELECT *, row_number() OVER (ORDER BY cluster_id) AS place FROM cluster WHERE study_id = ?1),
nodes AS (SELECT n.*, c.driver, row_number() OVER (ORDER BY n.node_id) AS place FROM node n JOIN clusters c USING (cluster_id)),
steps AS (SELECT step_id, row_number() OVER (ORDER BY step_id) AS place
          FROM step WHERE session_id IN (SELECT session_id FROM session WHERE study_id = ?1)),
settings AS (SELECT names, json_group_array(place) AS places
             FROM (SELECT place, (SELECT json_group_array(name) FROM effective_setting e
                                  WHERE e.cluster_id = n.cluster_id AND e.node_id = n.node_id) AS names
                   FROM nodes n WHERE driver <> 'local')
             GROUP BY names)
INSERT INTO incident (study_id, kind, n, detail)
SELECT study_id, 'earlier_head', 1, json_object(
    'head', lower(hex(h.head)), 'closed_utc_us', h.closed_utc_us, 'n_trials', h.n_trials,
    'public_key', lower(hex(h.public_key)), 'signature', lower(hex(h.signature)),
    'n_sessions', (SELECT count(*) FROM session WHERE study_id = ?1),
    'n_clusters', (SELECT count(*) FROM clusters),
    'n_nodes', (SELECT count(*) FROM nodes),
    'n_steps', (SELECT count(*) FROM steps),
    'n_incidents', (SELECT count(*) FROM incident WHERE study_id = ?1 AND trial_id IS NULL),
    'trials_planned', s.trials_planned, 'finished_utc_us', s.finished_utc_us,
    'open_steps', json((SELECT json_group_array(place) FROM steps WHERE step_id IN (SELECT step_id FROM open_step))),
    'clusters', json((SELECT json_group_object('c' || place, json_array(product, version)) FROM clusters WHERE driver <> 'local')),
    'nodes', json((SELECT json_group_object('n' || place, json_array(roles, persistent_id, version, jvm))
                   FROM nodes WHERE driver <> 'local')),
    'settings', json((SELECT json_group_array(json_object('nodes', json(places), 'names', json(names))) FROM settings)))
FROM study_seal h
JOIN study s USING (study_id)
WHERE study_id = ?1;

-- name: earlier_heads
SELECT detail, json_extract(detail, '$.n_trials') AS n_trials, json_extract(detail, '$.closed_utc_us') AS closed_utc_us,
       json_extract(detail, '$.public_key') AS public_key, json_extract(detail, '$.signature') AS signature,
       (SELECT s.chain FROM seal s JOIN trial t USING (trial_id)
        WHERE t.study_id = ?1 AND s.ordinal = json_extract(i.detail, '$.n_trials')) AS chain
FROM (SELECT incident_id, iif(json_valid(detail), detail, '{}') AS detail
      FROM incident
      WHERE study_id = ?1 AND trial_id IS NULL AND kind = 'earlier_head') i
ORDER BY incident_id;

-- name: earlier_is_only_named
-- Whether the recording names ?1 as an earlier head, and has nothing from which to compute it again.
SELECT (EXISTS (SELECT 1 FROM session WHERE lower(hex(head_before)) = ?1)
        OR EXISTS (SELECT 1 FROM incident WHERE kind IN ('seal_reopened', 'converted') AND instr(detail, ?1)))
       AND NOT EXISTS (SELECT 1 FROM incident WHERE kind = 'earlier_head' AND instr(detail, ?1));

-- The sections of the study's hash as they were. Their columns are those of seal.sql.

-- name: earlier_study
SELECT uuid, name, objective, operator, plan_file, plan_text, plan_json, plan_sha256, seed, json_extract(?2, '$.trials_planned'),
       created_utc_us, json_extract(?2, '$.finished_utc_us'), hypothesis, rto_us, scope, environment, approver, ticket, remarks
FROM study
WHERE study_id = ?1;

-- name: earlier_session
SELECT tool_version, command_line, libraries, host, kernel, cpu, n_cpu, memory_bytes, sysctls, pid, work_dir,
       start_mono_us, start_utc_us, start_error_us, end_mono_us, end_utc_us, end_error_us, ended_by, clock_source,
       start_synchronised, start_est_error_us, start_max_error_us, end_synchronised, end_est_error_us,
       end_max_error_us, reason, account, trials, head_before
FROM session
WHERE study_id = ?1
ORDER BY session_id
LIMIT json_extract(?2, '$.n_sessions');

-- name: earlier_cluster
SELECT label, driver, uuid, iif(was IS NULL, product, json_extract(was, '$[0]')), iif(was IS NULL, version, json_extract(was, '$[1]')),
       master_eligible, n_nodes, settings, n_indices, insecure
FROM (SELECT *, json_extract(?2, '$.clusters.c' || row_number() OVER (ORDER BY cluster_id)) AS was FROM cluster WHERE study_id = ?1)
ORDER BY cluster_id
LIMIT json_extract(?2, '$.n_clusters');

-- name: earlier_node
SELECT cluster_id AS "@cluster", ordinal, name, http_url, master_eligible,
       iif(was IS NULL, roles, json_extract(was, '$[0]')), iif(was IS NULL, persistent_id, json_extract(was, '$[1]')),
       iif(was IS NULL, version, json_extract(was, '$[2]')), iif(was IS NULL, jvm, json_extract(was, '$[3]'))
FROM (SELECT n.*, json_extract(?2, '$.nodes.n' || row_number() OVER (ORDER BY n.node_id)) AS was
      FROM node n JOIN cluster c USING (cluster_id) WHERE c.study_id = ?1)
ORDER BY node_id
LIMIT json_extract(?2, '$.n_nodes');

-- name: earlier_setting
SELECT e.cluster_id AS "@cluster", e.node_id AS "@node", e.name, e.value, e.source
FROM effective_setting e
JOIN (SELECT n.node_id, row_number() OVER (ORDER BY n.node_id) AS place
      FROM node n JOIN cluster c USING (cluster_id) WHERE c.study_id = ?1) n USING (node_id)
WHERE e.cluster_id IN (SELECT cluster_id FROM cluster WHERE study_id = ?1) AND n.place <= json_extract(?2, '$.n_nodes')
  AND (json_extract(?2, '$.nodes.n' || n.place) IS NULL
       OR (n.place, e.name) IN (SELECT p.value, x.value
                                FROM json_each(?2, '$.settings') g, json_each(g.value, '$.nodes') p, json_each(g.value, '$.names') x))
ORDER BY e.cluster_id, e.node_id, e.name;

-- name: earlier_step
SELECT session_id AS "@session", trial_id AS "@trial", node_id AS "@node", action, role, undoes_step_id AS "@step", intent_us,
       issued_us, done_us, gone_lo_us, gone_hi_us,
       iif(place IN (SELECT value FROM json_each(?2, '$.open_steps')), NULL, undone_us), error
FROM (SELECT *, row_number() OVER (ORDER BY step_id) AS place
      FROM step WHERE session_id IN (SELECT session_id FROM session WHERE study_id = ?1))
ORDER BY step_id
LIMIT json_extract(?2, '$.n_steps');

-- name: earlier_incident
SELECT kind, n, detail, at_us
FROM incident
WHERE trial_id IS NULL AND study_id = ?1
ORDER BY incident_id
LIMIT json_extract(?2, '$.n_incidents');

-- name: earlier_growth
-- Counts the rows that came after the head. ?3: how many rows earlier_setting gives.
WITH steps AS (SELECT undone_us, row_number() OVER (ORDER BY step_id) AS place
               FROM step WHERE session_id IN (SELECT session_id FROM session WHERE study_id = ?1))
SELECT 'trial' AS what, count(*) - json_extract(?2, '$.n_trials') AS n FROM trial WHERE study_id = ?1
UNION ALL SELECT 'run', count(*) - json_extract(?2, '$.n_sessions') FROM session WHERE study_id = ?1
UNION ALL SELECT 'step', count(*) - json_extract(?2, '$.n_steps') FROM steps
UNION ALL SELECT 'healed fault', count(undone_us) FROM steps WHERE place IN (SELECT value FROM json_each(?2, '$.open_steps'))
UNION ALL SELECT 'cluster', count(*) - json_extract(?2, '$.n_clusters') FROM cluster WHERE study_id = ?1
UNION ALL SELECT 'node', count(*) - json_extract(?2, '$.n_nodes') FROM node JOIN cluster USING (cluster_id) WHERE study_id = ?1
UNION ALL SELECT 'setting', count(*) - ?3 FROM effective_setting JOIN cluster USING (cluster_id) WHERE study_id = ?1
UNION ALL SELECT 'incident', count(*)
          FROM (SELECT kind FROM incident WHERE study_id = ?1 AND trial_id IS NULL
                ORDER BY incident_id LIMIT -1 OFFSET json_extract(?2, '$.n_incidents'))
          WHERE kind <> 'earlier_head';

-- name: earlier_changes
-- Lists the values that a later run has replaced.
WITH clusters AS (SELECT *, json_extract(?2, '$.clusters.c' || row_number() OVER (ORDER BY cluster_id)) AS was
                  FROM cluster WHERE study_id = ?1),
nodes AS (SELECT n.*, json_extract(?2, '$.nodes.n' || row_number() OVER (ORDER BY n.node_id)) AS was
          FROM node n JOIN cluster c USING (cluster_id) WHERE c.study_id = ?1),
pairs (what, was, now) AS (
    SELECT 'the number of planned trials', json_extract(?2, '$.trials_planned'), trials_planned FROM study WHERE study_id = ?1
    UNION ALL SELECT 'the end of the drill', json_extract(?2, '$.finished_utc_us'), finished_utc_us FROM study WHERE study_id = ?1
    UNION ALL SELECT 'the product of cluster ' || label, json_extract(was, '$[0]'), product FROM clusters WHERE was IS NOT NULL
    UNION ALL SELECT 'the version of cluster ' || label, json_extract(was, '$[1]'), version FROM clusters WHERE was IS NOT NULL
    UNION ALL SELECT 'the list of roles of node ' || name, json_extract(was, '$[0]'), roles FROM nodes WHERE was IS NOT NULL
    UNION ALL SELECT 'the id of node ' || name, json_extract(was, '$[1]'), persistent_id FROM nodes WHERE was IS NOT NULL
    UNION ALL SELECT 'the version of node ' || name, json_extract(was, '$[2]'), version FROM nodes WHERE was IS NOT NULL
    UNION ALL SELECT 'the Java of node ' || name, json_extract(was, '$[3]'), jvm FROM nodes WHERE was IS NOT NULL)
SELECT what, coalesce(iif(what = 'the end of the drill', datetime(was / 1000000, 'unixepoch') || ' UTC', was), 'not set') AS was,
       coalesce(iif(what = 'the end of the drill', datetime(now / 1000000, 'unixepoch') || ' UTC', now), 'not set') AS now
FROM pairs p
WHERE p.was IS NOT p.now;
