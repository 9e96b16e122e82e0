# Without hints, a node lacks the writes that it missed until it is repaired. Data of ranges that a node no longer owns
# stays on its disk until a cleanup.
ringsim: 1
name: maintenance
description: One node is down for a while, and another moves. Then nodes are repaired, and all are cleaned up.
profile: "2.1"
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 4, num_tokens: 1, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  ring_delay: 5s
  commitlog_sync: batch
  max_hint_window: 0s
  storage: drawn
  read_repair_chance: 0%
workload:
  clients: 3
  rate: 5/s
  mix: { writes: 60%, deletes: 15%, batches: 10%, scans: 20% }
  keys: { count: 60, spread: zipf }
  value: 30B
  for: 70s
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
timeline:
  - { at: 10s, fault: crash, node: n3, restart_after: 15s }
  - { at: 40s, do: move, node: n2, token: 1000000000000000000 }
  - { at: 90s, do: repair, node: n1 }
  - { at: 100s, do: repair, node: n3 }
  - { at: 110s, do: cleanup, node: n1 }
  - { at: 115s, do: cleanup, node: n2 }
  - { at: 120s, do: cleanup, node: n3 }
  - { at: 125s, do: cleanup, node: n4 }
expect:
  - { operation: move n2, outcome: completed }
  - { replicas_agree: true }
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
