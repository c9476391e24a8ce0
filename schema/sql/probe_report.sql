-- What reports read of searches, alerts and checks.

-- name: report_has_probes
SELECT EXISTS (SELECT 1 FROM probe) AS has_probes;

-- name: report_probes
-- Of trial ?1. A trial that ended before its fault has no fault_us.
-- The first alert is read here because it always counts from fault_issued, whatever --from says.
SELECT p.trial_id, p.name, p.kind, p.subject, p.required, p.period_us, p.end_us, p.slowest_us,
       (SELECT min(s.issued_us) FROM step s WHERE s.trial_id = p.trial_id AND s.undoes_step_id IS NULL) AS fault_us,
       m.lo_us AS alert_lo_us, m.hi_us AS alert_hi_us, count(*) OVER () AS n_probes
FROM probe p
LEFT JOIN metric m ON p.kind = 'alerts' AND m.trial_id = p.trial_id AND m.metric = 'first_alert'
                      AND m.origin = 'fault_issued' AND m.observer = ''
WHERE p.trial_id = ?1
ORDER BY p.kind = 'check', p.kind = 'alerts', p.name;

-- name: report_probe_intervals
-- Of trial ?1 and probe ?2. The answers come first, in their order; then the alerts, by name and time.
SELECT state, alert, labels, detail, n_answers, begin_lo_us, begin_hi_us, end_lo_us, end_hi_us, trial_id
FROM probe_interval
WHERE trial_id = ?1 AND probe = ?2
ORDER BY alert, number;
