# A conditional write completes an earlier round, and each of its writes waits for a group commit and an append delay.
ringsim: 1
name: slow-appends-in-a-paxos-round
profile: "ringsim"
membership: cluster
seed: 8091
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1:
      racks: [rack1, rack2, rack3]
      num_tokens: 1
      nodes:
        n1: { rack: rack1, tokens: [-1173090873333221958] }
        n2: { rack: rack2, tokens: [-5264651846507392448] }
        n3: { rack: rack3, tokens: [-8237831337339271995] }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables:
      orders: { rows: 8, row: 100B }
  archive:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      invoices: { rows: 8, row: 50B }
model:
  stream_throughput_outbound: 1KiB/s
  inter_dc_stream_throughput_outbound: 1KiB/s
  stream_entire_sstables: false
  entire_sstable_stream_throughput_outbound: 8KiB/s
  entire_sstable_inter_dc_stream_throughput_outbound: 2KiB/s
  max_streaming_retries: 0
  resume_streaming_retries: true
  streaming_connections_per_host: 3
  streaming_socket_timeout: 15s
  streaming_keep_alive_period: 1m
  ring_delay: 8s
  gossip_settle_wait: 0s
  replace_delay: 10s
  consistent_range_movement: true
  write_request_timeout: 200ms
  read_request_timeout: 200ms
  range_request_timeout: 6s
  tombstone_failure_threshold: 100000
  max_hint_window: 0s
  hinted_handoff_throttle: 2KiB/s
  read_repair_chance: 0
  speculative_retry: 1ms
  dynamic_snitch: false
  dynamic_snitch_badness_threshold: 2
  dynamic_snitch_reset_interval: 10m
  commitlog_sync: group(15ms)
  compaction_throughput: 4KiB/s
  auto_snapshot_ttl: 0s
  gossip_interval: 1s
  phi_convict_threshold: 8.0
  scheduling: priorities
  shortcuts:
    large_steps: true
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
    memtable: 8KiB
    commitlog_segment: 4KiB
    commitlog_append_delay: 20ms
    min_threshold: 2
    gc_grace: 10d
  token_allocator: { name: random }
workload:
  table: shop.orders
  clients: 3
  rate: ["hold(20/s, 6.112s)", "hold(1.25/s, 6.112s)"]
  mix: { writes: 0.5, deletes: 0, batches: 0.1, scans: 0.2, adds: 0.3, queues: 0.15, statements: 0.4 }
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
  - { at: 962ms, do: move, node: n2, token: "-7321643558933315649", retry: 1s }
  - { at: 1.006s, fault: crash, node: n1 }
  - { at: 2.456s, do: restart, node: n2, down: 658ms, retry: 1s }
  - { at: 3.576s, do: replace, node: n4, dead: n1, retry: 1s }
  - { at: 15.738s, do: bootstrap, node: n5, dc: dc1, rack: rack2, tokens: [8567235562038410295], retry: 1s }
  - { at: 17.373s, do: decommission, node: n5, retry: 1s }
  - { at: 0s, fault: delay, message: CHUNK, latency: 110ms, for: 18.334s }
  - { at: 0s, fault: loss, message: MUTATION, rate: 0.61, to: n3, for: 18.334s }
  - { at: 0s, fault: loss, message: HINT, to: n2, for: 18.334s }
  - { at: 855ms, fault: loss, message: MUTATION, rate: 0.65, to: n2, for: 6.751s }
  - { at: 1.779s, fault: loss, message: METADATA_FETCHED, from: n2, for: 852ms }
  - { when: "n5 reaches batch-replayed after 2.357s before 18.21s", fault: crash, node: n5, restart_after: 124ms }
  - { when: "n2 reaches vote-sent after 2.409s before 17.474s", fault: partition, between: [[n2], [n5]], for: 860ms }
  - { when: "n2 reaches memtable-flushed after 2.456s before 17.292s", fault: hold, between: [[n2], [n4, n5, n3]], one_way: true, for: 1.042s }
  - { when: "n5 reaches read-repair-sent after 4.319s before 14.672s", fault: crash, node: n5, restart_after: 3.662s }
  - { when: "n4 reaches vote-synced after 6.602s before 18.221s", fault: crash, node: [n4, n5, n3, n2], restart_after: 113ms }
  - { when: "n4 reaches change-resumed after 8.044s before 16.235s", fault: crash, node: n4, restart_after: 2.099s }
  - { when: "n4 reaches hint-created after 8.281s before 17.931s", fault: partition, between: [[n4], [n5, n3, n2]], for: 403ms }
  - { when: "n5 reaches change-recorded after 15.738s before 17.843s", fault: reset, node: n5 }
  - { when: "n1 reaches files-added after 17.373s before 18.009s", fault: partition, between: [[n4, n3, n5], [n2]], for: 325ms }
expect:
  - { settles_within: 30m }
  - { documented_data_loss: true }
limits: { virtual: 1h, events: 5000000, after: 1h }
