-- One row for each drill. Times are in seconds, and count from the restart.
SELECT a.study,
       min(documents) || ' to ' || max(documents) AS documents,
       printf('%.0f to %.0f', min(held_bytes) / 1e6, max(held_bytes) / 1e6) AS held_mb,
       group_concat(DISTINCT shards_reused) AS reused,
       group_concat(DISTINCT shards_copied) AS copied,
       printf('%.1f to %.1f', min(copied_bytes) / 1e6, max(copied_bytes) / 1e6) AS copied_mb,
       printf('%.0f to %.0f', min(recovery.value_s), max(recovery.value_s)) AS full_recovery,
       printf('%.1f to %.1f', min(recovery.value_s - rejoin.value_s), max(recovery.value_s - rejoin.value_s)) AS after_rejoin
FROM v_amount a
JOIN v_metric recovery ON recovery.trial_id = a.trial_id AND recovery.metric = 'redundancy' AND recovery.observer IS NULL
JOIN v_metric rejoin ON rejoin.trial_id = a.trial_id AND rejoin.metric = 'rejoin' AND rejoin.observer IS NULL
GROUP BY a.study_uuid
ORDER BY min(a.trial_id);
