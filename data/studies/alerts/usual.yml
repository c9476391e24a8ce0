# The rules that ours are compared with.
groups:
  # These have the conditions and waiting times of elasticsearch_exporter's examples/prometheus and mixin.
  - name: usual
    interval: 15s
    rules:
      - {alert: UsualTooFewNodes, expr: elasticsearch_cluster_health_number_of_nodes < 3, for: 5m}
      - {alert: UsualRed, expr: 'max by (cluster) (elasticsearch_cluster_health_status{color="red"} == 1)', for: 2m}
      - {alert: UsualYellow, expr: 'max by (cluster) (elasticsearch_cluster_health_status{color="yellow"} == 1)', for: 20m}

  # Would it be enough not to wait? The last two are not in those examples, but suggest themselves.
  - name: eager
    interval: 15s
    rules:
      - {alert: EagerTooFewNodes, expr: min by (cluster) (elasticsearch_cluster_health_number_of_nodes) < 3}
      - {alert: EagerRed, expr: 'max by (cluster) (elasticsearch_cluster_health_status{color="red"} == 1)'}
      - {alert: EagerYellow, expr: 'max by (cluster) (elasticsearch_cluster_health_status{color="yellow"} == 1)'}
      - {alert: EagerPendingTasks, expr: max by (cluster) (elasticsearch_cluster_health_number_of_pending_tasks) > 0}
      - {alert: EagerExporterDown, expr: 'up{job="elasticsearch"} == 0'}
