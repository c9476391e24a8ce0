-- Prints a row of the study's table for each trial of a recording. Both times exclude the allocation delay.
SELECT printf('| `%s` | %.0f | %.0f | %.1f | %.1f ± %.1f | %.2f | %.1f | %.1f | %.1f |',
              name, held_bytes / 1e6, copied_bytes / 1e6, least_s, measured_s, error_s, measured_s / least_s,
              100.0 * expected_used_bytes / total_bytes, 100.0 * used_bytes / total_bytes,
              100.0 * fullest_used_bytes / fullest_total_bytes)
FROM study, (
    SELECT rebuild.*, copied_bytes, (least_us - delay_us) / 1e6 AS least_s,
           ((lo_us + hi_us) / 2 - delay_us) / 1e6 AS measured_s, (hi_us - lo_us) / 2e6 AS error_s
    FROM rebuild JOIN metric USING (trial_id) JOIN amount USING (trial_id)
    WHERE metric = 'rebuild' AND origin = 'fault_issued'
)
ORDER BY trial_id;
