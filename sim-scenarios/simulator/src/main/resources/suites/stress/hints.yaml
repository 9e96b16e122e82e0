# Read repair is rare here, and crashes are the only faults. Hints must therefore bring every write to every replica.
ringsim: 1
name: stress-hints
description: Nodes crash repeatedly, including nodes that store hints, while a node joins.
drawn: storage
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 4, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  commitlog_sync: batch # with periodic, the frequent crashes would excuse most lost writes
  streaming_socket_timeout: 15s
workload:
  clients: 3
  rate: 4/s
  mix: { writes: 90%, deletes: 10% }
  keys: { count: 60 }
  consistency: ONE
  value: 20B
  for: 100s
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
  equal_timestamps: 1%
  clock_skew: 2s
timeline: []
operations: { mix: [bootstrap], from: 1s, until: 10s }
faults: { mix: [crash], until: 3m, pace: { every: 12s, shortest: 2s, longest: 1m } }
expect:
  - { settles_within: 10m }
limits: { virtual: 2h, events: 5M }
