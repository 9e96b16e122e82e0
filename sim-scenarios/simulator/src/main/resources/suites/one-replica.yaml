# Clients write at ALL and read from a single replica, so other replicas cannot hide missing data.
ringsim: 1
name: one-replica
description: Clients read from single replicas while a node joins, disks are slow, nodes crash, and messages are lost.
profile: "2.1"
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
  ring_delay: 5s
  commitlog_sync: batch
  storage: { memtable: 1KiB, commitlog_segment: 8KiB, min_threshold: 3 }
  read_repair_chance: 0%
workload:
  clients: 8
  rate: 12/s
  mix: { writes: 50%, deletes: 10%, batches: 10%, scans: 10% }
  keys: { count: 150, spread: zipf }
  consistency: { write: [ALL, QUORUM], read: [ONE, QUORUM] }
  value: 30B
  for: 2m
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
timeline:
  - { at: 15s, do: bootstrap, node: n4, dc: dc1, rack: r1 }
  - { at: 50s, fault: slow-disk, node: n1, factor: 150, for: 15s }
  - { at: 60s, fault: crash, node: n1, restart_after: 15s }
  - { at: 85s, fault: slow-disk, node: n2, factor: 150, for: 10s }
  - { at: 93s, fault: crash, node: n2, restart_after: 2s }
  - { at: 105s, fault: partition, groups: [[n3], [n1, n2, n4]], for: 4s }
expect:
  - { operation: bootstrap n4, outcome: completed, within: 30s }
limits: { virtual: 1h, events: 5M }
