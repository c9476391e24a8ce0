-- How much longer than with 3 master-eligible nodes does it take from a lasting master to the first accepted change?
-- Trials in a row are alike, so each round gives one difference.
WITH turn AS (
    SELECT t.study_uuid, t.block, t.master_eligible, avg(usable.value_s - lasting.value_s) AS seconds
    FROM v_trial t
    JOIN v_metric usable ON usable.trial_id = t.trial_id AND usable.metric = 'usable' AND usable.origin = 'fault_issued'
    JOIN v_metric lasting ON lasting.trial_id = t.trial_id AND lasting.metric = 'lasting' AND lasting.origin = 'fault_issued'
    WHERE NOT t.warmup
    GROUP BY 1, 2, 3
), difference AS (
    SELECT larger.master_eligible, larger.seconds - three.seconds AS seconds
    FROM turn larger JOIN turn three USING (study_uuid, block)
    WHERE three.master_eligible = 3 AND larger.master_eligible > 3
)
SELECT master_eligible,
       count(*) AS rounds,
       printf('%+.2f', avg(seconds)) AS mean_s,
       printf('%.2f', sqrt((avg(seconds * seconds) - avg(seconds) * avg(seconds)) / (count(*) - 1))) AS standard_error_s
FROM difference
GROUP BY 1;
