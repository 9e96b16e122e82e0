# Without hints, only read repair updates a node that was down. Both partition reads and range reads must repair it.
ringsim: 1
name: read-repair
description: Nodes crash and miss writes, with hints disabled. Then every key is read from all replicas.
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
  commitlog_sync: batch
  max_hint_window: 0s
  storage: drawn
  read_repair_chance: 0%
workload:
  clients: 4
  rate: 8/s
  mix: { writes: 50%, deletes: 15%, batches: 10%, scans: 50% }
  keys: { count: 60, spread: zipf }
  value: 30B
  for: 90s
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
timeline:
  - { at: 10s, fault: crash, node: n1, restart_after: 15s }
  - { at: 40s, fault: crash, node: n3, restart_after: 15s }
  - { at: 70s, fault: crash, node: n2, restart_after: 15s }
expect:
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
