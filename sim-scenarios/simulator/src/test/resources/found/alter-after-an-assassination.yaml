# The assassination leaves a write at ALL on one of two replicas, and reports that. A third replica then streams from the
# other one, so a quorum can miss the write.
ringsim: 1
profile: "ringsim"
membership: cluster
seed: 202701090448
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1:
      racks: [rack1, rack2]
      num_tokens: 1
      nodes:
        n1: { rack: rack1, tokens: [-5801795870085130717] }
        n2: { rack: rack2, tokens: [5406487681125193401] }
        n3: { rack: rack1, tokens: [1008608558043617758] }
        n4: { rack: rack2, tokens: [9025717942374807149] }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables:
      orders: { rows: 8, row: 100B }
  archive:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      invoices: { rows: 8, row: 50B }
model:
  stream_throughput_outbound: 24MiB/s
  inter_dc_stream_throughput_outbound: 24MiB/s
  stream_entire_sstables: true
  entire_sstable_stream_throughput_outbound: shared
  entire_sstable_inter_dc_stream_throughput_outbound: shared
  max_streaming_retries: 3
  resume_streaming_retries: false
  streaming_connections_per_host: 1
  stream_chunk_size: 1MiB
  stream_window: 8MiB
  streaming_socket_timeout: 15s
  stream_resume_timeout: 2m
  streaming_keep_alive_period: 5m
  ring_delay: 8s
  gossip_settle_wait: 0s
  replace_delay: 1m
  consistent_range_movement: true
  write_request_timeout: 2s
  read_request_timeout: 5s
  range_request_timeout: 10s
  tombstone_failure_threshold: 0
  max_hint_window: 3h
  hinted_handoff_throttle: 1MiB/s
  read_repair_chance: 0
  speculative_retry: 99p
  dynamic_snitch: true
  dynamic_snitch_badness_threshold: 1
  dynamic_snitch_reset_interval: 10m
  commitlog_sync: batch
  compaction_throughput: 64MiB/s
  auto_snapshot_ttl: 3d
  gossip_interval: 1s
  phi_convict_threshold: 8.0
  scheduling: priorities
  shortcuts:
    large_steps: true
    bundle_files: false
    skip_quiet_gossip: true
    skip_steady_updates: true
    sample_requests: false
  network:
    latency: lognormal(p50=300us, p99=4ms)
    inter_dc_latency: lognormal(p50=30ms, p99=60ms)
    bandwidth: 10Gbit/s
    loss: 0
  disk:
    read: 400MiB/s
    write: 300MiB/s
    capacity: unknown
    iops: 50000
    read_size: 16KiB
  cpu:
    cores: 8
    per_request: 200us
    per_streamed_mib: 500us
    per_rewritten_mib: 25ms
  storage:
    memtable: 64MiB
    commitlog_segment: 1MiB
    commitlog_append_delay: 0s
    min_threshold: 4
    gc_grace: 10d
workload:
  table: shop.orders
  clients: 3
  rate: ["hold(20/s, 6.112s)", "hold(1.25/s, 6.112s)"]
  mix: { writes: 0.5, deletes: 0, batches: 0.1, scans: 0.2, adds: 0.3, queues: 0.15, statements: 0.4 }
  keys: { count: 6, spread: on-tokens }
  consistency: { write: [ALL], read: [ONE] }
  timeout: 12s
  routing: random
  retries: 1
  application_retries: 1
  equal_timestamps: 0.01
  clock_skew: 2s
  value: 30B
  for: 6.112s
  arrivals: fixed
timeline:
  - { at: 672ms, do: restart, node: n4, down: 83ms, retry: 1s }
  - { at: 995ms, do: flush, node: n3, retry: 1s }
  - { at: 1.616s, do: restart, node: n3, down: 422ms, retry: 1s }
  - { at: 1.964s, do: repair, node: n3, retry: 1s }
  - { at: 2.129s, do: flush, node: n4, retry: 1s }
  - { at: 2.395s, fault: crash, node: n1 }
  - { at: 2.48s, do: bootstrap, node: n5, dc: dc1, rack: rack1, retry: 1s }
  - { at: 2.807s, do: alter, node: n3, replication_factor: 3, keyspace: shop, retry: 1s }
  - { at: 2.889s, do: move, node: n2, token: "1404641971394364556", retry: 1s }
  - { at: 5.567s, do: assassinate, node: n1, retry: 1s }
  - { at: 6.847s, do: move, node: n1, token: "-1553571161271319462", retry: 1s }
  - { at: 0s, fault: delay, message: PAXOS_PREPARE, latency: 150ms, for: 6.112s }
  - { at: 0s, fault: delay, message: METADATA_REACHED, latency: 160ms, to: n3, for: 6.112s }
  - { at: 5ms, fault: crash, node: n5, restart_after: 2.957s }
  - { at: 242ms, fault: slow-disk, node: n2, read: 220753B/s, write: 165565B/s, for: 111ms }
  - { when: "n5 reaches counter-applied after 572ms before 5.843s", fault: crash, node: n5, restart_after: 269ms }
  - { when: "n3 reaches memtable-flushed after 672ms before 4.189s", fault: reset, node: n3 }
  - { at: 673ms, fault: loss, message: MUTATION, rate: 0.86, to: n4, for: 2.84s }
  - { at: 812ms, fault: loss, message: MUTATION, rate: 0.95, to: n3, for: 3.375s }
  - { when: "n3 reaches memtable-switched after 995ms before 5.318s", fault: crash, node: [n3, n4, n2, n5], restart_after: 794ms }
  - { at: 1.317s, fault: stuck-disk-crash, node: n3, after_changes: 0, for: 1.102s }
  - { when: "n2 reaches hint-segment-loaded after 1.553s before 4.601s", fault: reset, between: [[n2], [n3]] }
  - { at: 1.784s, fault: loss, message: FAILURE_RSP, from: n3, for: 226ms }
  - { at: 1.899s, fault: slow-disk, node: n3, read: 687591B/s, write: 515693B/s, for: 129ms }
  - { when: "n1 reaches hint-created after 1.932s before 5.831s", fault: crash, node: n3, restart_after: 281ms }
  - { when: "n2 reaches file-received after 1.964s before 5.134s", fault: kill, node: [n2, n5], restart_after: 978ms }
  - { when: "n4 reaches memtable-flushed after 2.129s before 5.909s", fault: crash, node: n4, restart_after: 203ms }
  - { when: "n2 reaches hint-created after 2.144s before 5.794s", fault: reset, between: [[n2], [n1, n5, n3, n4]] }
  - { when: "n3 reaches hint-batch-sent after 2.177s before 5.993s", fault: kill, node: [n3, n2, n4], restart_after: 119ms }
  - { when: "n1 reaches voters-changed after 2.333s before 5.861s", fault: reset, node: n1 }
  - { at: 2.356s, fault: slow-disk, node: n4, read: 446203B/s, write: 334652B/s, for: 124ms }
  - { when: "n5 reaches file-received after 2.48s before 5.962s", fault: crash, node: [n5, n3], restart_after: 150ms }
  - { at: 2.527s, fault: slow-disk, node: n4, read: 381300B/s, write: 285975B/s, for: 822ms }
  - { when: "n4 reaches session-failed-preparing after 2.66s before 5.884s", fault: crash, node: n4, restart_after: 228ms }
  - { at: 2.688s, fault: duplicate, rate: 0.026, for: 354ms }
  - { when: "n1 reaches compaction-started after 2.786s before 4.921s", fault: partition, between: [[n5], [n3, n2, n4]], for: 1.191s }
  - { when: "n2 reaches files-added after 2.807s before 5.684s", fault: partition, between: [[n2], [n4]], for: 428ms }
  - { at: 2.849s, fault: slow-disk, node: n4, read: 29959314B/s, write: 22469486B/s, for: 433ms }
  - { when: "n2 reaches change-recorded after 2.889s before 5.994s", fault: reset, node: n2 }
  - { at: 3.047s, fault: crash, node: n4, restart_after: 651ms }
  - { at: 3.742s, fault: delay, message: COMPLETE, latency: 220ms, for: 331ms }
  - { at: 3.858s, fault: kill, node: [n4, n5, n2], restart_after: 1.61s }
  - { at: 4.387s, fault: reorder, rate: 0.1, for: 102ms }
  - { at: 4.512s, fault: crash, node: n2, restart_after: 290ms }
  - { at: 4.676s, fault: loss, message: METADATA_AGREED, next: 5, from: n4, for: 1.436s }
  - { at: 4.781s, fault: delay, latency: 1.4s, for: 155ms }
  - { at: 5.013s, fault: duplicate, rate: 0.0041, between: [[n3, n4], [n2]], for: 216ms }
  - { when: "n1 reaches change-streamed after 5.567s before 5.939s", fault: partition, between: [[n3, n4, n2], [n5]], for: 173ms }
  - { at: 5.844s, fault: slow-disk, node: n2, read: 25MiB/s, write: 19200KiB/s, for: 173ms }
  - { at: 5.904s, fault: duplicate, rate: 0.0076, between: [[n4], [n5, n3, n2]], for: 123ms }
expect:
  - { settles_within: 30m }
  - { documented_data_loss: true }
limits: { virtual: 1h, events: 5000000, after: 1h }
