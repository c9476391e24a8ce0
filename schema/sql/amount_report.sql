-- What reports read of the data that a cluster held and copied.

-- name: report_amounts
-- Of trial ?1.
SELECT coalesce(copies_started, 0) > 0 AS has_shards
FROM cluster_state
WHERE trial_id = ?1 AND moment = 'before';
