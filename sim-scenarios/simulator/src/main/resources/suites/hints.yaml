# Coordinators store hints for a node that is down. One of them is decommissioned before it can deliver its hints.
ringsim: 1
name: hints
description: While a node is down, one node with hints for it leaves the ring and another restarts. Then the first node restarts.
drawn: storage
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 6, num_tokens: 1, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  ring_delay: 5s
workload:
  clients: 3
  rate: 6/s
  mix: { writes: 70%, deletes: 10%, batches: 10% }
  keys: { count: 60, spread: uniform }
  value: 30B
  for: 70s
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
  equal_timestamps: 1%
  clock_skew: 2s
timeline:
  - { at: 10s, fault: crash, node: n3, restart_after: 50s }
  - { at: 25s, do: decommission, node: n4 }
  - { at: 52s, fault: crash, node: n1, restart_after: 2s }
expect:
  - { operation: decommission n4, outcome: completed }
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
