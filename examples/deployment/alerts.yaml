# Prometheus alert rules for hosts that are scraped by the job "ringsim".
# docs/reference/metrics.md describes the metrics, and docs/reference/troubleshooting.md the remedies.
groups:
  - name: ringsim
    rules:
      - alert: RingSimHostDown
        expr: up{job="ringsim"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not respond."
          description: Restart the host. After three hours, its peers stop storing hints, and its nodes need a repair.

      - alert: RingSimHostNotReady
        expr: ringsim_ready == 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not ready for clients."
          description: The host's /ready page gives the reason. A new host is not ready until it has bootstrapped.

      - alert: RingSimQuorumLost
        expr: ringsim_keyspaces_without_quorum > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot serve some ranges of {{ $value }} keyspaces at QUORUM."
          description: Start the nodes that ringsim status shows as down.

      - alert: RingSimNodesDown
        expr: ringsim_ring_nodes - ringsim_ring_nodes_up > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} marks {{ $value }} nodes down."
          description: ringsim status names the nodes. If their hosts are running, check the network between the hosts.

      - alert: RingSimRingViewsDiffer
        expr: max by (job) (ringsim_ring_nodes) != min by (job) (ringsim_ring_nodes)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The hosts disagree about the number of nodes in the ring.
          description: Compare the output of ringsim status on all hosts.

      - alert: RingSimCqlServerClosed
        expr: ringsim_cql_servers_closed > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Clients cannot reach {{ $value }} nodes of {{ $labels.instance }}."
          description: The CQL port is in use, or the server failed. ringsim info gives the reason.

      - alert: RingSimRequestsFailing
        expr: >-
          sum by (job, instance) (rate(ringsim_requests_total{outcome=~"timeout|unavailable|failure"}[5m]))
          / sum by (job, instance) (rate(ringsim_requests_total[5m])) > 0.01
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail."
          description: Too few replicas are up, or they respond too slowly.

      - alert: RingSimRequestsSlow
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, kind, le)
          (rate(ringsim_request_duration_seconds_bucket{kind=~"read|write"}[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The 99th percentile of {{ $labels.kind }} latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}."
          description: Check the disks and the load of the hosts.

      - alert: RingSimDiskNearlyFull
        expr: ringsim_disk_free_bytes < ringsim_disk_used_bytes or ringsim_disk_free_bytes < 2 ^ 30
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} has {{ $value | humanize1024 }}B of free disk space."
          description: A compaction can need as much free space as the data takes. Free up space, or add a host.

      - alert: RingSimDiskFailing
        expr: increase(ringsim_disk_failures_total[10m]) > 0
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.node }} rejects writes."
          description: The disk is full, read-only or broken. After a failed fsync, restart the host.

      - alert: RingSimDiskSlow
        expr: ringsim_commitlog_slowest_sync_seconds > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Commit log fsyncs of {{ $labels.node }} take up to {{ $value | humanizeDuration }}."
          description: Check what else uses the disk.

      - alert: RingSimTableQuarantined
        expr: ringsim_tables_quarantined > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} does not serve {{ $value }} tables, because an SSTable is corrupt."
          description: ringsim info names the file, and says why the node has not salvaged it.

      - alert: RingSimTableIncomplete
        expr: ringsim_tables_incomplete > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} lacks data of {{ $value }} tables until a repair."
          description: Check the disk. A repair fills the lost ranges from the other replicas. If too few are complete, restore the files, or accept the loss with ringsim admin repair --force.

      # Three times the default repair-interval.
      - alert: RingSimRepairOverdue
        expr: ringsim_table_unrepaired_seconds > 3 * 86400
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.table }} on {{ $labels.instance }} has had no complete repair for {{ $value | humanizeDuration }}."
          description: The table keeps its tombstones until then. Start, replace or remove each node that is down. Otherwise the log of some host says why its scheduled repair fails.

      - alert: RingSimCertificateExpiring
        expr: ringsim_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ $labels.section }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          description: Replace the certificate and its key. The host reloads them without a restart.

      - alert: RingSimAssertionFailed
        expr: ringsim_assertion_failures_total > 0
        labels: { severity: critical }
        annotations:
          summary: "The assertion {{ $labels.assertion }} has failed {{ $value }} times on {{ $labels.instance }}."
          description: This is a bug in RingSim. Report it with the error in the host's log. The counter is reset by a restart.

      - alert: RingSimStreamsFailing
        expr: increase(ringsim_streams_total{outcome="failed"}[30m]) > 2
        labels: { severity: warning }
        annotations:
          summary: "Stream sessions of {{ $labels.instance }} fail repeatedly."
          description: Check that the other hosts reach its stream-port, and have the same secret or trust its certificate.

      - alert: RingSimHintsDiscarded
        expr: increase(ringsim_discarded_writes_total{reason=~"expired|overflow|undeliverable|unreadable"}[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} discarded writes that another replica still lacks ({{ $labels.reason }})."
          description: Run ringsim admin repair on the nodes that were down.

      - alert: RingSimMetadataMajorityLost
        expr: 2 * ringsim_metadata_voters_up <= ringsim_metadata_voters
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} reaches no majority of the voters, so the schema and the topology cannot change."
          description: Start the voters that ringsim info shows as down.

      - alert: RingSimMetadataBehind
        expr: ringsim_metadata_epoch < on (job) group_left () max by (job) (ringsim_metadata_epoch offset 1m)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is still at epoch {{ $value }} of the cluster metadata."
          description: The host is cut off from the others, or cannot write to its disk. Compare ringsim info on all hosts.

      - alert: RingSimClockSkew
        expr: abs(ringsim_clock_skew_seconds) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The clocks of {{ $labels.instance }} and {{ $labels.peer }} differ by {{ $value | humanizeDuration }}."
          description: A write can lose against an earlier one that has a later timestamp. Check the time synchronization of both machines.

      - alert: RingSimHeapNearlyFull
        expr: min_over_time(jvm_memory_used_bytes{job="ringsim", area="heap"}[10m]) / jvm_memory_max_bytes > 0.85
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The heap of {{ $labels.instance }} has been at least {{ $value | humanizePercentage }} full for ten minutes."
          description: Give the host a larger heap, or add a host.

      - alert: RingSimCompactionBehind
        expr: min_over_time(ringsim_compaction_pending_bytes[1h]) > 0 and delta(ringsim_sstables[1h]) > 50
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} flushes SSTables faster than it compacts them."
          description: Reads become slower. Raise compaction-throughput, or add a host.

      - alert: RingSimHintsPending
        expr: min_over_time(ringsim_hints_pending[30m]) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} has had undelivered hints for at least half an hour."
          description: A replica is down, or does not keep up. Start its host before the hints expire.
