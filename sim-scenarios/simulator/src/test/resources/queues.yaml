# Replicas that missed different rows and deletions end their pages at different rows. The merged pages must still
# contain every row.
ringsim: 1
name: queues
description: Clients insert and delete queue rows, and read them in small pages, while nodes crash in turn without hints.
profile: "2.1"
drawn: storage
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
  commitlog_sync: batch
  max_hint_window: 0s
  read_repair_chance: 0%
workload:
  clients: 1
  rate: 8/s
  mix: { writes: 50%, deletes: 15%, queues: 100% }
  keys: { count: 5 }
  value: 30B
  for: 90s
  equal_timestamps: 1%
  clock_skew: 2s
timeline:
  - { at: 5s, fault: crash, node: n1, restart_after: 5s }
  - { at: 13s, fault: crash, node: n2, restart_after: 5s }
  - { at: 21s, fault: crash, node: n3, restart_after: 5s }
  - { at: 35s, fault: crash, node: n2, restart_after: 5s }
  - { at: 43s, fault: crash, node: n1, restart_after: 5s }
  - { at: 51s, fault: crash, node: n3, restart_after: 5s }
  - { at: 65s, fault: crash, node: n1, restart_after: 5s }
  - { at: 73s, fault: crash, node: n2, restart_after: 5s }
expect:
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
