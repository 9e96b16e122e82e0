# Deleted data must not return while nodes compact, purge tombstones, crash and restart.
ringsim: 1
name: deletes
description: Clients delete often. Nodes have tiny memtables, compact constantly, purge tombstones after repairs, and are away for longer than gc_grace.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 3, num_tokens: 4 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { rows: 20, row: 20B }
model:
  storage: { memtable: 1KiB, commitlog_segment: 8KiB, min_threshold: 2, gc_grace: 30s }
workload:
  clients: 4
  rate: 8/s
  mix: { writes: 40%, deletes: 25%, batches: 10%, scans: 30% }
  keys: { count: 15, spread: zipf }
  value: 20B
  for: 3m
  equal_timestamps: 1%
  clock_skew: 2s
timeline:
  - { at: 20s, fault: crash, node: [n1, n2, n3], restart_after: 1s }
  - { at: 45s, fault: crash, node: n1, restart_after: 5s }
  - { at: 90s, fault: crash, node: n2, restart_after: 5s }
  - { at: 135s, fault: crash, node: n3, restart_after: 5s }
operations: { mix: repair, from: 5s, until: 2m30s }
faults: { mix: [crash, partition, pause], from: 25s, until: 2m30s, pace: { every: 1m, shortest: 1s, longest: 5s } }
expect:
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
