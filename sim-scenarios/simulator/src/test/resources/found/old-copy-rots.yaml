# Bit rot destroys the copy that a former replica has kept. The assassination that needs it has deleted nothing.
ringsim: 1
name: old-copy-rots
profile: "ringsim"
membership: cluster
seed: 300006
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1:
      racks: [rack1, rack2, rack3]
      num_tokens: 1
      nodes:
        n1: { rack: rack1, tokens: [-1417511223114349155] }
        n2: { rack: rack2, tokens: [-8655971745613576652] }
        n3: { rack: rack3, tokens: [5392893205014399320] }
        n4: { rack: rack1, tokens: [4731403468122168726] }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { rows: 8, row: 100B }
  archive:
    replication: { class: NetworkTopologyStrategy, dc1: 2 }
    tables:
      invoices: { rows: 8, row: 50B }
model:
  stream_entire_sstables: false
  streaming_socket_timeout: 15s
  streaming_keep_alive_period: 1m
  ring_delay: 8s
  read_request_timeout: 200ms
  range_request_timeout: 4s
  tombstone_failure_threshold: 100000
  max_hint_window: 30m
  dynamic_snitch: false
  dynamic_snitch_reset_interval: 30s
  compaction_throughput: 1KiB/s
  auto_snapshot_ttl: 1m
  shortcuts:
    sample_requests: false
  storage:
    memtable: 2KiB
    commitlog_append_delay: 1ms
workload:
  table: shop.orders
  clients: 2
  rate: ["hold(14/s, 6.112s)", "hold(1/s, 6.112s)"]
  mix: { writes: 0.5, deletes: 0.1, batches: 0.1, scans: 0, adds: 0.3, queues: 0.15, statements: 0.4 }
  keys: { count: 1, spread: on-tokens }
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
  - { at: 3.26s, fault: crash, node: n2 }
  - { at: 3.348s, do: move, node: n3, token: "7960568917125662800", retry: 1s }
  - { at: 6.448s, do: assassinate, node: n2, retry: 1s }
  - { at: 7.185s, fault: bit-rot, node: n3, files: 100 }
  - { at: 3.716s, fault: bit-rot, node: n1, files: 1 }
  - { at: 18.334s, do: repair, node: n3, retry: 5s }
  - { after: previous, do: repair, node: n1, retry: 5s }
  - { after: previous, do: repair, node: n2, retry: 5s }
expect:
  - { documented_data_loss: true }
limits: { virtual: 1h, events: 5000000, after: 1h }
