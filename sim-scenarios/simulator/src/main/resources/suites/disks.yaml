# With RF 1, no other replica can hide data that the storage engine loses or resurrects.
ringsim: 1
name: disks
description: Two nodes with RF 1 have slow or full disks, and crash during flushes and compactions.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 2, num_tokens: 1, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables:
      orders: { rows: 20, row: 20B }
model:
  max_hint_window: 0s
  storage: { memtable: 2KiB, commitlog_segment: 8KiB, min_threshold: 2, gc_grace: 3s }
workload:
  clients: 4
  rate: 10/s
  mix: { writes: 50%, deletes: 20%, scans: 20% }
  keys: { count: 60, spread: uniform }
  value: 200B
  retries: 0
  equal_timestamps: 0%
  for: 2m
  routing: random # so that nodes also forward requests for keys that they do not own
  clock_skew: 2s
timeline:
  - { at: 10s, fault: slow-disk, node: n1, factor: 200, for: 35s }
  - { at: 10s, fault: slow-disk, node: n2, factor: 500, for: 35s }
  - { at: 18s, fault: crash, node: [n1, n2], restart_after: 1s }
  - { at: 30s, fault: crash, node: [n1, n2], restart_after: 1s }
  - { at: 42s, fault: crash, node: [n1, n2], restart_after: 1s }
  - { at: 100s, fault: disk-full, node: n1, for: 10s }
  - { at: 109s, fault: crash, node: n1, restart_after: 2s }
expect:
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
