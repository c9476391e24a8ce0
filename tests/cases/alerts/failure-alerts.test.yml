# For `promtool test rules`: what the exporters give in each failure, and which rule of failure-alerts.yml then fires.
# Where a metric disappears, Prometheus marks it as stale.
rule_files: [../../../data/examples/failure-alerts.yml]
evaluation_interval: 15s
tests:
  - name: a healthy cluster, in which one scrape fails and one change takes 15 s
    interval: 15s
    input_series:
      - {series: 'up{job="elasticsearch", instance="a"}', values: 1x9 0 1x30}
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="a", cluster="shop", name="n1"}',
         values: 20+15x9 stale 185+15x30}
      - {series: 'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch", instance="a", cluster="shop"}',
         values: 3x9 stale 3x5 stale 3x23}
      - {series: 'elasticsearch_change_accepted_timestamp_seconds{job="node", cluster="shop"}', values: -9+15x9 126 156+15x30}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[10m])', eval_time: 10m, exp_samples: []}
      - expr: count(count_over_time(ALERTS{alertstate="pending"}[10m]))
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 2}]

  - name: a healthy cluster that is scraped once a minute
    interval: 1m
    input_series:
      - {series: 'up{job="elasticsearch", instance="a"}', values: 1x10}
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="a", cluster="shop", name="n1"}', values: 20+60x10}
      - {series: 'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch", instance="a", cluster="shop"}', values: 3x10}
      - {series: 'elasticsearch_change_accepted_timestamp_seconds{job="node", cluster="shop"}', values: -9+60x10}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS[10m])', eval_time: 10m, exp_samples: []}

  - name: a restart between two scrapes, a minute apart
    interval: 1m
    input_series:
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="a", cluster="shop", name="n1"}',
         values: 900 960 40+60x4}
    alert_rule_test:
      - {alertname: ElasticsearchNodeRestarted, eval_time: 1m45s}
      - alertname: ElasticsearchNodeRestarted
        eval_time: 2m
        exp_alerts: &restarted
          - {exp_labels: {severity: info, cluster: shop, name: n1}, exp_annotations: {summary: "shop: n1 was restarted"}}
      - {alertname: ElasticsearchNodeRestarted, eval_time: 4m}

  - name: a pod comes back with another address
    interval: 15s
    input_series:
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="a", cluster="shop", name="n1", host="a"}',
         values: 900 915 stale}
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="b", cluster="shop", name="n1", host="b"}',
         values: _x4 20 35}
    alert_rule_test:
      - {alertname: ElasticsearchNodeRestarted, eval_time: 1m, exp_alerts: *restarted}

  - name: the machine of a dies with its exporter, and the process of b hangs
    interval: 15s
    input_series:
      - {series: 'up{job="elasticsearch", instance="a"}', values: 1 1 0x4}
      - {series: 'up{job="elasticsearch", instance="b"}', values: 1x6}
      - {series: 'up{job="elasticsearch", instance="c"}', values: 1x6}
      - {series: 'up{job="other", instance="d"}', values: 0x6}
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="a", name="n1"}', values: 900 915 stale}
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="b", name="n2"}', values: 900 915 stale}
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="c", name="n3"}', values: 900+15x6}
    alert_rule_test:
      - {alertname: ElasticsearchNodeSilent, eval_time: 45s}
      - alertname: ElasticsearchNodeSilent
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: warning, job: elasticsearch, instance: a}
            exp_annotations: {summary: "No statistics from a: its node, its exporter or the master does not respond"}
          - exp_labels: {severity: warning, job: elasticsearch, instance: b}
            exp_annotations: {summary: "No statistics from b: its node, its exporter or the master does not respond"}

  - name: the master a is cut off, so first b gets no health, and then a
    interval: 15s
    input_series:
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="a", cluster="shop", name="n1"}', values: 900+15x8}
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="b", cluster="shop", name="n2"}', values: 900+15x8}
      - {series: 'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch", instance="a", cluster="shop"}',
         values: 3 3 3 3 stale _ 3 3}
      - {series: 'elasticsearch_cluster_health_number_of_nodes{job="elasticsearch", instance="b", cluster="shop"}',
         values: 3 3 stale _ 3x4}
    alert_rule_test:
      - {alertname: ElasticsearchMasterSilent, eval_time: 45s}
      - alertname: ElasticsearchMasterSilent
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop}
            exp_annotations: {summary: "shop: 1 of its nodes get no answer from a master"}
      - {alertname: ElasticsearchMasterSilent, eval_time: 1m30s}

  - name: the master's disk hangs in one of two clusters
    interval: 15s
    input_series:
      - {series: 'elasticsearch_change_accepted_timestamp_seconds{cluster="shop"}', values: 0 10x4 85}
      - {series: 'elasticsearch_change_accepted_timestamp_seconds{cluster="logs"}', values: 0+15x6}
    alert_rule_test:
      - {alertname: ElasticsearchAcceptsNoChanges, eval_time: 30s}
      - alertname: ElasticsearchAcceptsNoChanges
        eval_time: 45s
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop}
            exp_annotations: {summary: shop has accepted no change for 35s}
      - {alertname: ElasticsearchAcceptsNoChanges, eval_time: 1m30s}

  - name: one of two clusters has no probe
    interval: 1m
    input_series:
      - {series: 'up{job="elasticsearch", instance="a"}', values: 1x6}
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="a", cluster="shop"}', values: 900+60x6}
      - {series: 'elasticsearch_jvm_uptime_seconds{job="elasticsearch", instance="b", cluster="logs"}', values: 900+60x6}
      - {series: 'elasticsearch_change_accepted_timestamp_seconds{cluster="logs"}', values: 0+60x6}
    alert_rule_test:
      - {alertname: ElasticsearchNotMonitored, eval_time: 4m}
      - alertname: ElasticsearchNotMonitored
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: shop}
            exp_annotations: &nothing {summary: "Prometheus gets nothing from the exporters, or from a cluster's change-probe"}

  - name: Prometheus scrapes nothing
    interval: 1m
    alert_rule_test:
      - alertname: ElasticsearchNotMonitored
        eval_time: 5m
        exp_alerts:
          - {exp_labels: {severity: warning, job: elasticsearch}, exp_annotations: *nothing}
          - {exp_labels: {severity: warning}, exp_annotations: *nothing}
