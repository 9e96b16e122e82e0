# No operation is retried here. Every node must forget the state that a failed operation announced, or the last
# bootstrap is rejected.
ringsim: 1
name: abandoned
description: A decommission, a move, a bootstrap and a removal start and never complete. Then a node joins.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 4, num_tokens: 1, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  ring_delay: 10s
  stream_throughput_outbound: 256B/s
  streaming_socket_timeout: 15s
workload:
  clients: 2
  rate: 2/s
  mix: { writes: 60%, deletes: 10% }
  keys: { count: 20, spread: on-tokens }
  value: 30B
  for: 6m
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
  equal_timestamps: 1%
  clock_skew: 2s
timeline:
  - { at: 5s, do: decommission, node: n1 }
  - { when: "n1 streams", fault: crash, node: n1, restart_after: 2s }
  - { at: 45s, do: move, node: n2, token: -1000000000000000000 }
  - { when: "n2 is MOVING", fault: crash, node: n2, restart_after: 2s }
  - { at: 90s, do: bootstrap, node: n5 }
  - { when: "n5 streams", fault: crash, node: n5 }
  # n3 is only partitioned, and reconnects before its removal is announced.
  - { at: 180s, fault: partition, between: [n3, [n1, n2, n4]], for: 41s }
  - { at: 220s, do: remove, node: n3 }
  - { at: 280s, do: bootstrap, node: n6 }
expect:
  - { operation: decommission n1, outcome: failed }
  - { operation: move n2, outcome: failed }
  - { operation: bootstrap n5, outcome: failed }
  - { operation: remove n3, outcome: failed }
  - { operation: bootstrap n6, outcome: completed }
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
