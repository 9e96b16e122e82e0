# n5 stops after its join is refused, and its peers evict it. They ignore its second attempt until the quarantine ends,
# which is after the join, and send it no writes until then.
ringsim: 1
name: chaos
description: "A random configuration, operations and faults, generated from the seed. Afterwards the ring must converge with all of its data."
profile: "5.0"
membership: gossip
seed: 202701100038
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1:
      racks: [rack1, rack2]
      num_tokens: 1
      nodes:
        n1: { rack: rack1, tokens: [7891738176227121288] }
        n2: { rack: rack2, tokens: [4536275987877251170] }
        n3: { rack: rack1, tokens: [433665744213015970] }
        n4: { rack: rack2, tokens: [-3306109151494642254] }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 2 }
    tables:
      orders: { rows: 60, row: 100B }
  archive:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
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
  mix: { writes: 0.5, deletes: 0.1, batches: 0, scans: 0.2, adds: 0, queues: 0.15, statements: 0.4 }
  keys: { count: 20, spread: on-tokens }
  consistency: { write: [QUORUM], read: [QUORUM] }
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
  - { at: 1s, do: create, table: shop.random1, node: n2, retry: 2s }
  - { at: 1s, do: create, table: shop.random2, node: n4, retry: 2s }
  - { at: 1s, do: create, table: random.random3, node: n3, retry: 2s }
  - { at: 1s, do: write, table: random.random3, node: n1, rows: 4, first: 14 }
  - { at: 1.037s, do: alter, table: random.random3, node: n2 }
  - { at: 2.326s, do: write, table: shop.random2, node: n3, rows: 7, first: 8 }
  - { at: 2.549s, do: drop-index, table: shop.random1, node: n3 }
  - { at: 3.465s, do: alter, table: shop.random1, node: n3 }
  - { at: 5.351s, do: drop-index, table: shop.random2, node: n4 }
  - { at: 5.986s, do: alter, table: shop.random1, node: n3 }
  - { at: 7.506s, do: bootstrap, node: n5, dc: dc1, rack: rack2, tokens: [-3689024393772451232], retry: 9s }
  - { at: 7.507s, do: write, table: shop.random2, node: n5, rows: 1, first: 0 }
  - { at: 7.507s, do: drop, table: shop.random2, node: n5 }
  - { at: 7.915s, do: write, table: shop.random1, node: n3, rows: 2, first: 5 }
  - { at: 8.052s, do: create-index, table: shop.random2, node: n2 }
  - { at: 8.802s, do: create-index, table: shop.random1, node: n4 }
  - { at: 10.758s, do: create-index, table: shop.random2, node: n2 }
  - { at: 11.372s, do: write, table: random.random3, node: n2, rows: 1, first: 19 }
  - { at: 11.761s, do: alter, table: shop.random1, node: n1 }
  - { at: 11.761s, do: alter, table: shop.random1, node: n4 }
  - { at: 12.333s, do: move, node: n4, token: "3434468895864389752", retry: 9s }
  - { at: 13.977s, do: alter, table: random.random3, node: n2 }
  - { at: 14.547s, do: delete, table: random.random3, node: n4, rows: 6, first: 9 }
  - { at: 16.088s, do: truncate, table: random.random3, node: n2 }
  - { at: 17.476s, do: alter, table: random.random3, node: n4 }
  - { at: 17.476s, do: alter, table: random.random3, node: n4 }
  - { at: 19.27s, do: alter, table: shop.random1, node: n4 }
  - { at: 19.41s, do: delete, table: shop.random2, node: n2, rows: 10, first: 3 }
  - { at: 21.023s, do: alter, table: shop.random1, node: n3 }
  - { at: 22.334s, do: truncate, table: shop.random2, node: n4 }
  - { at: 22.334s, do: drop, table: shop.random2, node: n1 }
  - { at: 23.548s, do: drop, table: random.random3, node: n1 }
  - { at: 24.853s, do: delete, table: shop.random1, node: n1, rows: 6, first: 10 }
  - { at: 25.812s, do: drop, table: shop.random2, node: n4 }
  - { at: 25.955s, do: alter, table: shop.random1, node: n3 }
  - { at: 26.128s, do: create, table: random.random3, node: n4, retry: 2s }
  - { at: 27.819s, do: alter, table: shop.random1, node: n4 }
  - { at: 27.84s, do: create, table: shop.random2, node: n3, retry: 2s }
  - { at: 27.911s, do: drop, table: shop.random2, node: n2 }
  - { at: 29.016s, do: create, table: shop.random2, node: n1, retry: 2s }
  - { at: 29.099s, do: create-index, table: shop.random1, node: n1 }
  - { at: 29.453s, do: write, table: shop.random2, node: n2, rows: 5, first: 9 }
  - { at: 30.011s, do: read, table: shop.random1, node: n1 }
  - { at: 30.093s, do: create, table: shop.random2, node: n1, retry: 2s }
  - { at: 31.35s, do: create-index, table: shop.random1, node: n1 }
  - { at: 31.926s, do: write, table: shop.random2, node: n2, rows: 1, first: 10 }
  - { at: 32.04s, do: alter, table: shop.random1, node: n1 }
  - { at: 32.118s, do: alter, table: shop.random1, node: n4 }
  - { at: 32.118s, do: alter, table: shop.random1, node: n4 }
  - { at: 33.48s, do: create-index, table: shop.random1, node: n3 }
  - { at: 34.336s, do: drop-index, table: shop.random2, node: n4 }
  - { at: 34.336s, do: alter, table: shop.random2, node: n2 }
expect:
  - { settles_within: 30m }
  - { documented_data_loss: true }
limits: { virtual: 1h, events: 5000000, after: 1h }
