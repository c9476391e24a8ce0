-- For each trial of a recording: when each rule first fired, in seconds from the fault, and what became of the searches.
SELECT t.study,
       t.fault,
       (SELECT round(hi_us / 1e6, 1) FROM metric
        WHERE trial_id = t.trial_id AND metric = 'usable' AND origin = 'fault_issued') AS works_again_s,
       (SELECT group_concat(alert || ' ' || fired_s, ', ')
        FROM (SELECT alert, CAST(round(min(begin_hi_s)) AS INTEGER) AS fired_s FROM v_probe_interval
              WHERE trial_id = t.trial_id AND state = 'firing' AND begin_lo_s IS NOT NULL AND begin_hi_s > 0
              GROUP BY alert ORDER BY fired_s)) AS alerts,
       (SELECT group_concat(printf('%d %s (%.0f to %.0f s)', n, state, from_s, to_s), ', ')
        FROM (SELECT state, sum(n_answers) AS n, min(begin_hi_s) AS from_s, max(end_lo_s) AS to_s FROM v_probe_interval
              WHERE trial_id = t.trial_id AND kind = 'search' GROUP BY state)) AS searches
FROM v_trial t
ORDER BY t.fault, t.trial_id;
