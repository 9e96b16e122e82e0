# Gossip must remember a node that left until every other node has learned of it.
ringsim: 1
name: long-absence
description: One node is down for an hour while another leaves. A third is partitioned, is removed, and reconnects.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 7, num_tokens: 1, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  ring_delay: 10s
timeline:
  - { at: 5s, fault: crash, node: n5, restart_after: 1h }
  - { at: 1m, do: decommission, node: n1 }
  - { at: 3m, fault: partition, between: [n7, [n2, n3, n4, n5, n6]], for: 50m }
  - { at: 5m, do: remove, node: n7 }
expect:
  - { operation: decommission n1, outcome: completed }
  - { views_agree: true }
limits: { virtual: 2h, events: 5M }
