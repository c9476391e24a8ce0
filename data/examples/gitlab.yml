# .gitlab-ci.yml: a drill of the staging cluster, started by a schedule. The runner reaches the nodes and has rejoin.
# drill.yml is the plan that 'rejoin init' wrote, with your objective in study.rto. ES_KEY is a masked variable.
failover drill:
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  tags: [staging]
  timeout: 2h
  resource_group: failover-drill
  variables:
    RUNNER_SCRIPT_TIMEOUT: 1h30m # ends script early enough for after_script, which brings the nodes back
    RUNNER_AFTER_SCRIPT_TIMEOUT: 20m
  script:
    # GitLab would stop after a drill that failed, and the gate's report would be missing.
    - rejoin run drill.yml --yes --db drill.sqlite || code=$?
    - rejoin gate drill.sqlite --junit gate.xml || code=${code:-$?}
    - exit ${code:-0}
  after_script:
    - rejoin heal drill.sqlite --yes # brings back what a drill that was cut short left stopped
    - rejoin summary drill.sqlite --format md | tee drill.md
  artifacts:
    when: always
    paths: [drill.sqlite, drill.md]
    reports:
      junit: gate.xml
