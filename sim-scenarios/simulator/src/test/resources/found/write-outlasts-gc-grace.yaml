# TCP still backs off after a partition, so a write reaches healthy replicas too late for a short gc_grace.
ringsim: 1
name: write-outlasts-gc-grace
profile: "ringsim"
membership: cluster
seed: 300204
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1:
      racks: [rack1]
      num_tokens: 1
      nodes:
        n1: { rack: rack1, tokens: [2855403755013366965] }
        n2: { rack: rack1, tokens: [-4383056767485860532] }
        n3: { rack: rack1, tokens: [-8780935890567436175] }
        n4: { rack: rack1, tokens: [-763826506236246784] }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 2 }
    tables:
      orders: { rows: 8, row: 100B }
  archive:
    replication: { class: NetworkTopologyStrategy, dc1: 2 }
    tables:
      invoices: { rows: 8, row: 50B }
model:
  stream_throughput_outbound: 512B/s
  stream_entire_sstables: false
  entire_sstable_stream_throughput_outbound: 8KiB/s
  entire_sstable_inter_dc_stream_throughput_outbound: 8KiB/s
  stream_chunk_size: 512KiB
  streaming_socket_timeout: 15s
  stream_resume_timeout: 0s
  streaming_keep_alive_period: 1m
  ring_delay: 8s
  replace_delay: 10s
  write_request_timeout: 4s
  range_request_timeout: 6s
  tombstone_failure_threshold: 100000
  max_hint_window: 30m
  hinted_handoff_throttle: 2KiB/s
  read_repair_chance: 1
  speculative_retry: ALWAYS
  dynamic_snitch_badness_threshold: 0
  dynamic_snitch_reset_interval: 30s
  commitlog_sync: periodic(10s)
  compaction_throughput: 4KiB/s
  auto_snapshot_ttl: 1m
  scheduling: priorities
  shortcuts:
    sample_requests: false
  storage:
    memtable: 1KiB
    commitlog_segment: 8KiB
    min_threshold: 2
    gc_grace: 2s
workload:
  table: shop.orders
  clients: 3
  rate: ["hold(20/s, 6.112s)", "hold(1.25/s, 6.112s)"]
  mix: { writes: 0.5, deletes: 0.1, batches: 0.1, scans: 0.2, adds: 0.3, queues: 0.15, statements: 0.4 }
  keys: { count: 6, spread: on-tokens }
  consistency: { write: [ONE], read: [ALL] }
  timeout: 12s
  routing: random
  retries: 1
  application_retries: 0
  equal_timestamps: 0.01
  clock_skew: 0s
  value: 30B
  for: 6.112s
  arrivals: fixed
timeline:
  - { at: 196ms, do: restart, node: n3, down: 960ms, retry: 1s }
  - { at: 3.166s, do: bootstrap, node: n5, dc: dc1, rack: rack1, retry: 1s }
  - { at: 3.167s, fault: lose-disk, node: n5 }
  - { at: 4.933s, do: assassinate, node: n5, retry: 1s }
  - { at: 141ms, fault: partition, between: [[n2, n5], [n3, n4, n1]], one_way: true, for: 4.049s }
  - { at: 3.19s, do: repair, node: n4, hosts: "n1,n3,n4,n5", retry: 2s }
  - { at: 5.534s, do: repair, node: n2, retry: 2s }
expect:
  - { documented_data_loss: true }
limits: { virtual: 1h, events: 5000000, after: 1h }
