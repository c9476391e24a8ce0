# Rules for Prometheus, over what 'rejoin metrics' writes for node_exporter.
groups:
  - name: failover drills
    rules:
      - alert: NoFailoverDrill
        expr: time() - max by (cluster) (rejoin_last_failover_timestamp_seconds) > 90 * 86400
        annotations:
          summary: "No failover drill of {{ $labels.cluster }} for 90 days"
      - alert: DrillFailed
        expr: rejoin_verdict{verdict=~"cluster_failed|node_left_down|objective_missed"} == 1
        annotations:
          summary: "{{ $labels.study }}: the drill has failed ({{ $labels.verdict }})"
      - alert: DrillIncomplete
        expr: rejoin_verdict{verdict=~"inconclusive|not_finished"} == 1
        annotations:
          summary: "{{ $labels.study }}: rejoin could not complete the drill ({{ $labels.verdict }})"
      - alert: FailoverObjectiveMissed
        expr: max by (study) (rejoin_objective_missed_trials) > 0
        annotations:
          summary: "{{ $labels.study }}: a new master took longer than the objective in {{ $value }} trials"
      - alert: FailoverRequirementNotMet
        expr: rejoin_requirement_passed == 0
        annotations:
          summary: "{{ $labels.study }}: {{ $labels.require }} is not met"
