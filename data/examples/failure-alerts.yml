# Rules for Prometheus that notice a failed node or master of Elasticsearch or OpenSearch. Add them to the rules that you
# have. data/studies/alerts has what they noticed in drills, and how soon. They need:
#   * elasticsearch_exporter beside each node, in the job "elasticsearch", scraped at least once a minute
#   * change-probe, which lies beside this file. The exporter cannot tell that a cluster accepts no changes.
groups:
  - name: cluster failures
    # With Prometheus's default of 1m, each "for" below would take a minute.
    interval: 15s
    rules:
      # No other rule notices a master whose disk hangs. This one also fires if the probe no longer runs.
      # timestamp() is the time of the scrape. With time(), a long scrape interval would look like an outage.
      - alert: ElasticsearchAcceptsNoChanges
        expr: >
          timestamp(elasticsearch_change_accepted_timestamp_seconds)
          - elasticsearch_change_accepted_timestamp_seconds > 30
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.cluster }} has accepted no change for {{ $value | humanizeDuration }}"

      # A node reports its own statistics, but asks the master for the health. Without an answer, the health does not
      # turn red: its metrics disappear. Newer versions of Elasticsearch, such as 8.19, also ask the master for a part of
      # the statistics. There, a silent master fires the next rule instead, for healthy nodes too.
      - alert: ElasticsearchMasterSilent
        expr: >
          count by (cluster) (
            elasticsearch_jvm_uptime_seconds{job="elasticsearch"}
            unless on (job, instance) elasticsearch_cluster_health_number_of_nodes
          )
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.cluster }}: {{ $value }} of its nodes get no answer from a master"

      # If the machine is gone, so is its exporter. If only the node is gone or hangs, the exporter is still up.
      - alert: ElasticsearchNodeSilent
        expr: up{job="elasticsearch"} unless on (job, instance) elasticsearch_jvm_uptime_seconds
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "No statistics from {{ $labels.instance }}: its node, its exporter or the master does not respond"

      # A restart may fall between two scrapes, but it resets the uptime. A pod comes back with another address, so
      # this follows the node's name.
      - alert: ElasticsearchNodeRestarted
        expr: resets(max by (cluster, name) (elasticsearch_jvm_uptime_seconds{job="elasticsearch"})[2m:5s]) > 0
        labels:
          severity: info
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.name }} was restarted"

      # Without their metrics, the rules above stay quiet whatever happens.
      - alert: ElasticsearchNotMonitored
        expr: >
          absent(up{job="elasticsearch"})
          or absent(elasticsearch_change_accepted_timestamp_seconds)
          or count by (cluster) (elasticsearch_jvm_uptime_seconds{job="elasticsearch"})
            unless on (cluster) elasticsearch_change_accepted_timestamp_seconds
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus gets nothing from the exporters, or from a cluster's change-probe"
