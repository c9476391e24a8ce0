-- How many terms did an election need? A clean election needs one.
WITH election AS (
    SELECT master_eligible, terms, row_number() OVER size AS rank, count(*) OVER (PARTITION BY master_eligible) AS n
    FROM v_trial
    WHERE NOT warmup
    WINDOW size AS (PARTITION BY master_eligible ORDER BY terms)
)
SELECT master_eligible,
       printf('%g', avg(terms) FILTER (WHERE rank IN ((n + 1) / 2, n / 2 + 1))) AS median,
       max(terms) AS most
FROM election
GROUP BY 1;
