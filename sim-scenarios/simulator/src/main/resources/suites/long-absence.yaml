# Gossip must remember a node that left until every other node has learned of it. And the rows that were deleted
# while a node was away for longer than gc_grace must stay deleted: their tombstones wait for a repair.
ringsim: 1
name: long-absence
description: One node is down for an hour while rows are deleted and another leaves. A third is partitioned, is removed, and reconnects.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 7, num_tokens: 1, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  ring_delay: 10s
  commitlog_sync: batch
  storage: { memtable: 1KiB, min_threshold: 2, gc_grace: 5m }
workload: { clients: 1, rate: 1/s, mix: { writes: 50%, deletes: 40% }, keys: { count: 60 }, consistency: QUORUM, for: 50s }
timeline:
  - { at: 5s, fault: crash, node: n5, restart_after: 1h }
  - { at: 1m, do: decommission, node: n1 }
  - { at: 3m, fault: partition, between: [n7, [n2, n3, n4, n5, n6]], for: 50m }
  - { at: 5m, do: remove, node: n7 }
  - { at: 1h2m, do: repair, node: n5 }
expect:
  - { operation: decommission n1, outcome: completed }
  - { views_agree: true }
limits: { virtual: 2h, events: 5M }
