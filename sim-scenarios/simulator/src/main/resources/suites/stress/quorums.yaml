# Many writes reach only one replica. Once a quorum read has returned a value, every later quorum read must see it.
ringsim: 1
name: stress-quorums
description: Clients share two keys and one number without hints, while messages are lost or delayed and the network is partitioned.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 3, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 30, row: 50B }
model:
  max_hint_window: 0s
  network: { latency: lognormal(p50=10ms, p99=200ms) }
workload:
  clients: 16
  rate: 100/s
  mix: { writes: 10%, deletes: 2%, scans: 20%, adds: 15% }
  keys: { count: 2 }
  value: 20B
  for: 20s
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
  equal_timestamps: 1%
  clock_skew: 2s
timeline: []
faults: { mix: [partition, hold, loss, delay], until: 20s, pace: { every: 1s, shortest: 200ms, longest: 4s } }
expect:
  - { settles_within: 10m }
limits: { virtual: 2h, events: 5M }
