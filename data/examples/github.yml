# .github/workflows/failover.yml: a drill of the staging cluster every night. The runner is your own. It reaches the nodes
# and has rejoin. drill.yml is the plan that 'rejoin init' wrote, with your objective in study.rto.
name: failover drill
on:
  schedule: [{cron: "0 3 * * *"}]
  workflow_dispatch:
concurrency: failover-drill
jobs:
  drill:
    runs-on: [self-hosted, staging]
    timeout-minutes: 120
    env:
      ES_KEY: ${{ secrets.ES_KEY }}
    steps:
      - uses: actions/checkout@v6
      # The runner signals only the process of a step, so without exec, a cancelled job would leave a node down.
      - run: exec rejoin run drill.yml --yes --db drill.sqlite
        timeout-minutes: 90 # leaves time for the other steps
      - run: rejoin heal drill.sqlite --yes # brings back what a drill that was cut short left stopped
        if: always()
      - run: rejoin gate drill.sqlite --junit gate.xml --format md >> "$GITHUB_STEP_SUMMARY"
        if: always()
      - run: rejoin summary drill.sqlite --format md >> "$GITHUB_STEP_SUMMARY"
        if: always()
      - uses: actions/upload-artifact@v7
        if: always()
        with: {name: drill, path: "drill.sqlite\ngate.xml"}
