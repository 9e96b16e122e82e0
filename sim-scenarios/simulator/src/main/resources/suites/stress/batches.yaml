# With RF 1 and no retries, only the batchlog and hints can complete a batch.
ringsim: 1
name: stress-batches
description: Clients write logged batches while nodes crash. Some nodes are still down when the batchlog is replayed.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 4, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables:
      orders: { rows: 30, row: 50B }
workload:
  clients: 6
  rate: 6/s
  mix: { writes: 80%, deletes: 0%, batches: 100% }
  keys: { count: 30 }
  retries: 0
  value: 20B
  for: 1m
  routing: random # so that nodes also forward requests for keys that they do not own
  equal_timestamps: 1%
  clock_skew: 2s
timeline: []
faults: { mix: [crash], until: 2m, pace: { every: 8s, shortest: 1s, longest: 1m } }
expect:
  - { settles_within: 10m }
limits: { virtual: 2h, events: 5M }
