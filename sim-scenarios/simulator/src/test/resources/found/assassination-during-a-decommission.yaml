# n2 leaves while the assassination sleeps. The three remaining nodes are all replicas, so no node gains a range of n3,
# although one would have when the assassination began.
ringsim: 1
name: chaos
description: "A dense seed. A random configuration, operations and faults, generated from the seed. Afterwards the ring must converge with all of its data."
profile: "ringsim"
membership: cluster
seed: 202701100080
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1:
      racks: [rack1, rack2, rack3]
      num_tokens: 2
      nodes:
        n1: { rack: rack1, tokens: [-6076626793585555773, 5131780715142527143] }
        n2: { rack: rack2, tokens: [-8824335716867302121, 733852953910693286] }
        n3: { rack: rack3, tokens: [-1938701111100288566, 7923558814053954328] }
        n4: { rack: rack1, tokens: [-1593263790094322606, 8027115341135114622] }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { rows: 8, row: 100B }
  archive:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      invoices: { rows: 8, row: 50B }
model:
  stream_throughput_outbound: 24MiB/s
  inter_dc_stream_throughput_outbound: 24MiB/s
  stream_entire_sstables: false
  entire_sstable_stream_throughput_outbound: 2KiB/s
  entire_sstable_inter_dc_stream_throughput_outbound: 2KiB/s
  max_streaming_retries: 0
  resume_streaming_retries: false
  streaming_connections_per_host: 1
  stream_chunk_size: 1MiB
  stream_window: 32MiB
  streaming_socket_timeout: 15s
  stream_resume_timeout: 0s
  streaming_keep_alive_period: 5m
  ring_delay: 8s
  gossip_settle_wait: 0s
  replace_delay: 1m
  consistent_range_movement: true
  write_request_timeout: 2s
  read_request_timeout: 1s
  range_request_timeout: 10s
  tombstone_failure_threshold: 0
  max_hint_window: 3h
  hinted_handoff_throttle: 2KiB/s
  read_repair_chance: 1
  speculative_retry: ALWAYS
  dynamic_snitch: false
  dynamic_snitch_badness_threshold: 0
  dynamic_snitch_reset_interval: 5s
  commitlog_sync: batch
  compaction_throughput: 1KiB/s
  auto_snapshot_ttl: 1m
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
    memtable: 2KiB
    commitlog_segment: 8KiB
    commitlog_append_delay: 20ms
    min_threshold: 2
    gc_grace: 10d
workload:
  table: shop.orders
  clients: 3
  rate: ["hold(20/s, 6.112s)", "hold(1.25/s, 6.112s)"]
  mix: { writes: 0.5, deletes: 0, batches: 0.1, scans: 0.2, adds: 0.3, queues: 0, statements: 0.4 }
  keys: { count: 6, spread: on-tokens }
  consistency: { write: [QUORUM], read: [QUORUM] }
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
  - { name: departure-n2, at: 3.458s, do: decommission, node: n2, retry: 1s }
  - { at: 3.883s, do: bootstrap, node: n5, dc: dc1, rack: rack3, retry: 1s }
  - { at: 3.89s, do: alter, node: n1, replication_factor: 3, keyspace: shop, dc: dc1, retry: 1s }
  - { at: 3.89s, fault: crash, node: n3 }
  - { at: 5.881s, do: assassinate, node: n3, retry: 1s }
  - { at: 0s, fault: loss, message: MUTATION, rate: 0.84, to: n4, for: 6.112s }
  - { at: 0s, fault: loss, message: HINT, for: 6.112s }
  - { at: 77ms, fault: disk-full, node: n4, for: 2.037333333s }
  - { at: 751ms, fault: loss, message: MUTATION_RSP, rate: 0.86, to: n4, for: 1.764s }
  - { at: 1.185s, fault: loss, message: MUTATION, rate: 0.84, to: n1, for: 695ms }
  - { when: "n2 reaches schema-saved after 1.342s before 5.101s", fault: crash, node: n2, restart_after: 1.011s }
  - { at: 1.557s, fault: loss, message: MUTATION, rate: 0.69, to: n3, for: 2.043s }
  - { when: "n4 reaches segment-discarded after 1.697s before 5.869s", fault: reset, node: n4 }
  - { at: 1.913s, fault: stuck-disk, node: n4, for: 237ms }
  - { when: "n2 reaches compaction-started after 2.129s before 5.732s", fault: crash, node: n2, restart_after: 380ms }
  - { when: "n3 reaches hint-created after 2.151s before 4.457s", fault: reorder, rate: 0.42, for: 1.655s }
  - { when: "n2 reaches hint-created after 2.283s before 5.584s", fault: loss, message: CLUSTER_GOSSIP, to: n2, for: 528ms }
  - { when: "n2 reaches paxos-proposed after 2.973s before 5.811s", fault: reset, node: n2 }
  - { when: "n5 reaches hint-batch-sent after 3.019s before 5.071s", fault: kill, node: [n5, n1, n2], restart_after: 1.041s }
  - { when: "n3 reaches discard-started after 3.458s before 5.208s", fault: reset, node: n3 }
  - { when: "n1 reaches change-recorded after 3.89s before 5.497s", fault: partition, between: [[n1, n5, n2], [n4]], for: 615ms }
  - { at: 4.16s, fault: stuck-disk-crash, node: n4, after_changes: 1, for: 152ms }
  - { at: 5.079s, fault: disk-full, node: n5, for: 132ms }
  - { at: 5.94s, fault: slow-disk, node: n2, read: 9532509B/s, write: 7149382B/s, for: 137ms }
  - { after: departure-n2, wait: 530ms, fault: lose-disk, node: n2 }
  - { after: previous, do: bootstrap, node: n2, dc: dc1, rack: rack2, retry: 1s }
expect:
  - { settles_within: 30m }
  - { documented_data_loss: true }
limits: { virtual: 1h, events: 5000000, after: 1h }
