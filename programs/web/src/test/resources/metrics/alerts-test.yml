# Cases for `promtool test rules`, which MonitoringExamplesTest runs beside a copy of alerts.yml.
rule_files: [alerts.yml]
tests:
  - name: a healthy pair raises no alert
    interval: 1m
    input_series:
      - {series: 'up{job="safekit",instance="a"}', values: 1x60}
      - {series: 'safekit_module_role{job="safekit",instance="a",module="db",role="primary"}', values: 1x60}
      - {series: 'safekit_module_role{job="safekit",instance="b",module="db",role="primary"}', values: 0x60}
      - {series: 'safekit_module_role{job="safekit-other",instance="c",module="db",role="primary"}', values: 1x60}
      - {series: 'safekit_failovers_total{job="safekit",instance="a",module="db"}', values: 2x20 0x40}
      - {series: 'safekit_status_problems{job="safekit",instance="a",module="db",severity="down"}', values: 0x60}
      - {series: 'safekit_replication_latency_p99_seconds{job="safekit",instance="a",module="db"}', values: 0.002x60}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS[1h])', eval_time: 1h, exp_samples: []}

  - name: two primaries are a split brain, except for a moment during a switchover
    interval: 1m
    input_series:
      - {series: 'safekit_module_role{job="safekit",instance="a",module="db",role="primary"}', values: 1 1 0 0 1x5}
      - {series: 'safekit_module_role{job="safekit",instance="b",module="db",role="primary"}', values: 0 1x8}
    alert_rule_test:
      - {alertname: SafeKitSplitBrain, eval_time: 1m, exp_alerts: []}
      - alertname: SafeKitSplitBrain
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: safekit, module: db, severity: critical}
            exp_annotations:
              summary: db is primary on both nodes
              description: "The data is diverging. Check the network between the nodes, then run: safekit status"

  - name: a failover is reported for ten minutes
    interval: 1m
    input_series:
      - {series: 'safekit_failovers_total{job="safekit",instance="b",module="db"}', values: 0x4 1x30}
    alert_rule_test:
      - alertname: SafeKitFailover
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: safekit, instance: b, module: db, severity: warning}
            exp_annotations:
              summary: db has failed over to b
              description: "Run on that node: safekit why -m db"
      - {alertname: SafeKitFailover, eval_time: 20m, exp_alerts: []}

  - name: a module that is down raises one alert, and none during maintenance
    interval: 1m
    input_series:
      - {series: 'safekit_status_problems{job="safekit",instance="a",module="db",severity="down"}', values: 1x20}
      - {series: 'safekit_status_problems{job="safekit",instance="b",module="db",severity="down"}', values: 1x20}
      - {series: 'safekit_module_maintenance{job="safekit",instance="a",module="db"}', values: 1x9 0x10}
    alert_rule_test:
      - {alertname: SafeKitModuleDown, eval_time: 8m, exp_alerts: []}
      - alertname: SafeKitModuleDown
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: safekit, module: db, severity: critical}
            exp_annotations:
              summary: db runs on no node, or on two
              description: "Run: safekit status"

  - name: one lost heartbeat is reported, but not the loss of all
    interval: 1m
    input_series:
      - {series: 'safekit_heartbeat_up{job="safekit",instance="a",module="db",heartbeat="private"}', values: 0x20}
      - {series: 'safekit_heartbeat_up{job="safekit",instance="a",module="db",heartbeat="default"}', values: 1x9 0x10}
    alert_rule_test:
      - alertname: SafeKitHeartbeatDown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {job: safekit, instance: a, module: db, heartbeat: private, severity: warning}
            exp_annotations:
              summary: db receives no heartbeat on private at a
              description: Check that network. The remaining heartbeats still prevent a split brain.
      - {alertname: SafeKitHeartbeatDown, eval_time: 18m, exp_alerts: []}

  - name: a problem of a node has no module
    interval: 1m
    input_series:
      - {series: 'safekit_status_problems{job="safekit",instance="a",severity="attention"}', values: 1x40}
    alert_rule_test:
      - alertname: SafeKitNeedsAttention
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: safekit, severity: warning}
            exp_annotations:
              summary: The cluster needs attention
              description: "Run: safekit status"

  - name: a replica lags and is low on space, while a large store has enough
    interval: 1m
    input_series:
      - {series: 'safekit_problem{job="safekit",instance="a",module="db",code="REPLICA_LAGGING"}', values: 1x10}
      - {series: 'safekit_problem{job="safekit",instance="b",module="db",code="REPLICA_LAGGING"}', values: 1x10}
      - {series: 'safekit_replica_store_size_bytes{module="db"}', values: 100e9x10}
      - {series: 'safekit_replica_store_free_bytes{module="db"}', values: 15e9x10}
      - {series: 'safekit_replica_store_size_bytes{module="large"}', values: 1000e9x10}
      - {series: 'safekit_replica_store_free_bytes{module="large"}', values: 50e9x10}
    alert_rule_test:
      - alertname: SafeKitReplicaLagging
        eval_time: 8m
        exp_alerts:
          - exp_labels: {job: safekit, module: db, severity: warning}
            exp_annotations:
              summary: The replica of db gets no new recovery points
              description: "Run: safekit replica list -m db"
      - alertname: SafeKitReplicaStoreLow
        eval_time: 8m
        exp_alerts:
          - exp_labels: {module: db, severity: warning}
            exp_annotations:
              summary: The replica of db is running out of space
              description: Enlarge its store, or delete old recovery points with safekit replica prune.
