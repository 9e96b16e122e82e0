# A power loss leaves a range tombstone on one replica of four. The others agree on the rows that it deletes, and the
# check must not conclude that a quorum has all data again.
ringsim: 1
name: range-tombstone-on-a-minority
profile: "5.0"
membership: gossip
seed: 202701090035
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1:
      racks: [rack1, rack2, rack3]
      num_tokens: 4
      nodes:
        n1: { rack: rack1, tokens: [-8731360791851667676, 2828850374029888307, 4270019590599202073, 5028173210415307288] }
        n2: { rack: rack2, tokens: [-6971176426039317640, 782739359350817243, 8515468442604896778, 8923325499451284855] }
        n3: { rack: rack3, tokens: [-5842196572660592565, -4849806751094100304, 1595669641992662998, 8572265901219291328] }
        n4: { rack: rack1, tokens: [-5819879092146719761, -2510955539266248269, 883833791215632064, 3762849376353365457] }
    dc2:
      racks: [rack1, rack2, rack3]
      num_tokens: 4
      nodes:
        n5: { rack: rack1, tokens: [-9112935391804665557, -6363263706114933408, 101395590870672952, 7037746691959283192] }
        n6: { rack: rack2, tokens: [-8787900541601211964, -1889124446904985086, -510197680046465353, 945591575416128802] }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 1 }
    tables:
      orders: { rows: 60, row: 100B }
  archive:
    replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 2 }
    tables:
      invoices: { rows: 20, row: 50B }
model:
  stream_throughput_outbound: 24MiB/s
  inter_dc_stream_throughput_outbound: 24MiB/s
  stream_entire_sstables: true
  entire_sstable_stream_throughput_outbound: 24MiB/s
  entire_sstable_inter_dc_stream_throughput_outbound: 24MiB/s
  max_streaming_retries: 0
  resume_streaming_retries: false
  streaming_connections_per_host: 1
  stream_chunk_size: 1MiB
  stream_window: 8MiB
  streaming_socket_timeout: 15s
  stream_resume_timeout: 0s
  streaming_keep_alive_period: 5m
  ring_delay: 8s
  gossip_settle_wait: 8s
  replace_delay: 1m
  consistent_range_movement: true
  write_request_timeout: 2s
  read_request_timeout: 5s
  range_request_timeout: 10s
  tombstone_failure_threshold: 100000
  max_hint_window: 3h
  hinted_handoff_throttle: 1MiB/s
  read_repair_chance: 0
  speculative_retry: 99p
  dynamic_snitch: true
  dynamic_snitch_badness_threshold: 1
  dynamic_snitch_reset_interval: 10m
  commitlog_sync: periodic(10s)
  compaction_throughput: 64MiB/s
  auto_snapshot_ttl: 3d
  gossip_interval: 1s
  phi_convict_threshold: 8.0
  scheduling: seeded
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
  token_allocator: { name: random }
workload:
  table: shop.orders
  clients: 3
  rate: 5/s
  mix: { writes: 0.5, deletes: 0, batches: 0.1, scans: 0.2, adds: 0, queues: 0, statements: 0.4 }
  keys: { count: 20, spread: on-tokens }
  consistency: { write: [EACH_QUORUM], read: [LOCAL_QUORUM] }
  timeout: 12s
  routing: random
  retries: 1
  application_retries: 1
  equal_timestamps: 0.01
  clock_skew: 0s
  value: 30B
  for: 55s
  arrivals: fixed
timeline:
  - { at: 5.736s, do: rebuild, node: n1, retry: 9s }
  - { at: 19.562s, fault: crash, node: n2 }
  - { at: 19.733s, do: alter, node: n6, replication_factor: 2, keyspace: archive, dc: dc2, retry: 9s }
  - { at: 25.047s, do: rebuild, node: n3, retry: 9s }
  - { at: 27.803s, do: assassinate, node: n2, retry: 9s }
  - { at: 30.731s, do: rebuild, node: n4, retry: 9s }
  - { at: 0s, fault: delay, message: MUTATION, latency: 1.6s, to: n2, for: 55s }
  - { at: 1.617s, fault: loss, message: MUTATION, rate: 0.69, to: n6, for: 18.772s }
  - { when: "n1 reaches memtable-switched after 1.967s before 54.811s", fault: kill, node: [n1, n6], restart_after: 189ms }
  - { when: "n1 reaches compaction-started after 5.684s before 54.588s", fault: partition, between: [[n1, n4, n5], [n6]], one_way: true, for: 412ms }
  - { at: 7.373s, fault: delay, message: METADATA_PROPOSE, latency: 800ms, for: 30.018s }
  - { when: "n5 reaches paxos-proposed after 10.085s before 32.701s", fault: crash, node: [n5, n4, n3, n6], restart_after: 22.299s }
  - { at: 10.652s, fault: delay, message: READ, latency: 2s, for: 702ms }
  - { when: "n2 reaches file-reused after 13.247s before 51.009s", fault: delay, latency: 3.6s, for: 3.991s }
  - { at: 14.203s, fault: delay, message: MUTATION_RSP, latency: 150ms, to: n2, for: 19.256s }
  - { when: "n6 reaches file-received after 19.733s before 53.062s", fault: crash, node: n6, restart_after: 1.938s }
  - { when: "n3 reaches files-added after 25.047s before 50.725s", fault: bandwidth, between: [[n3], [n5, n1, n6, n4]], rate: 12000B/s, for: 4.275s }
  - { when: "n4 reaches file-received after 30.731s before 54.562s", fault: partition, between: [[n4, n5, n1], [n3]], for: 438ms }
  - { at: 35.642s, fault: wrong-clock, node: n6, behind: 1.4s, for: 546ms }
  - { at: 37.455s, fault: crash, node: [n3, n6, n1, n4], restart_after: 246ms }
  - { at: 50.049s, fault: wrong-clock, node: n4, ahead: 310ms, for: 500ms }
expect:
  - { settles_within: 30m }
  - { documented_data_loss: true }
limits: { virtual: 1h, events: 5000000, after: 1h }
