# Example alert rules for SafeKit. Copy this file to the Prometheus server and list it under
# rule_files. The rules expect one scrape job per cluster, with a name that begins with "safekit".
groups:
  - name: safekit
    rules:
      - alert: SafeKitScrapeFailed
        expr: up{job=~"safekit.*"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} delivers no metrics"
          description: "The node or its web service is down, or the API key was rejected. Run: safekit status"

      - alert: SafeKitModuleDown
        expr: >-
          max by (job, module) (safekit_status_problems{severity="down"}) > 0
          unless on (job, module) safekit_module_maintenance == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.module }} runs on no node, or on two"
          description: "Run: safekit status"

      # Neither node can detect this while the network between them is down.
      - alert: SafeKitSplitBrain
        expr: sum by (job, module) (safekit_module_role{role="primary"}) > 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.module }} is primary on both nodes"
          description: "The data is diverging. Check the network between the nodes, then run: safekit status"

      - alert: SafeKitModuleFailed
        expr: safekit_module_failed == 1 or safekit_module_responding == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.module }} has stopped by itself or hangs on {{ $labels.instance }}"
          description: "Run on that node: safekit why -m {{ $labels.module }}"

      - alert: SafeKitFailover
        expr: increase(safekit_failovers_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.module }} has failed over to {{ $labels.instance }}"
          description: "Run on that node: safekit why -m {{ $labels.module }}"

      - alert: SafeKitNoSecondary
        expr: >-
          safekit_module_state{state="ALONE"} == 1
          unless on (job, module) safekit_module_maintenance == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.module }} runs on {{ $labels.instance }} without an up-to-date secondary"
          description: "A failover is not possible. Run: safekit status"

      - alert: SafeKitReplicationSlow
        expr: >-
          avg_over_time(safekit_replication_latency_p99_seconds[5m]) > 0.1
          and count_over_time(safekit_replication_latency_p99_seconds[5m]) >= 3
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Writes of {{ $labels.module }} wait more than 100 ms for the secondary"
          description: "Check the replication network and the disk of the secondary."

      # Unlike a limit on the age, this ignores a stopped module, and covers a replica without any recovery point.
      - alert: SafeKitReplicaLagging
        expr: max by (job, module) (safekit_problem{code="REPLICA_LAGGING"})
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The replica of {{ $labels.module }} gets no new recovery points"
          description: "Run: safekit replica list -m {{ $labels.module }}"

      # The limit is twice the reserve, at which the replica begins to shorten its history.
      - alert: SafeKitReplicaStoreLow
        expr: safekit_replica_store_free_bytes < clamp(safekit_replica_store_size_bytes / 5, 2^28, 40 * 2^30)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The replica of {{ $labels.module }} is running out of space"
          description: "Enlarge its store, or delete old recovery points with safekit replica prune."

      # When all heartbeats are down, SafeKitNoSecondary or SafeKitSplitBrain applies.
      - alert: SafeKitHeartbeatDown
        expr: safekit_heartbeat_up == 0 and on (job, instance, module) safekit_heartbeat_up == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.module }} receives no heartbeat on {{ $labels.heartbeat }} at {{ $labels.instance }}"
          description: "Check that network. The remaining heartbeats still prevent a split brain."

      - alert: SafeKitCheckerDown
        expr: >-
          safekit_checker_up == 0
          unless on (job, module) safekit_module_maintenance == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.checker }} of {{ $labels.module }} is down on {{ $labels.instance }}"
          description: "Run on that node: safekit log -m {{ $labels.module }}"

      - alert: SafeKitHealthCheckFailed
        expr: max by (job, module) (safekit_healthcheck_errors) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A failover of {{ $labels.module }} would probably fail"
          description: "Run: safekit healthcheck -m {{ $labels.module }}"

      - alert: SafeKitNeedsAttention
        expr: >-
          max by (job, module) (safekit_status_problems{severity="attention"}) > 0
          unless on (job, module) safekit_module_maintenance == 1
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: '{{ or $labels.module "The cluster" }} needs attention'
          description: "Run: safekit status"

      - alert: SafeKitLongMaintenance
        expr: max by (job, module) (safekit_module_maintenance) == 1
        for: 12h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.module }} has been in maintenance mode for 12 hours"
          description: "There is no automatic failover. When the work is done, run: safekit maintenance off -m {{ $labels.module }}"
