# Batches and conditional writes use their own tables, so several tables share the commit log.
ringsim: 1
name: stress-disks
description: Disks are full, stuck or hung, and nodes crash repeatedly. Every replica must keep the writes that it acknowledged.
drawn: storage
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 3, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables:
      orders: { rows: 30, row: 50B }
workload:
  clients: 4
  rate: 10/s
  mix: { writes: 70%, deletes: 5%, batches: 20%, adds: 10% }
  keys: { count: 40 }
  value: 200B
  for: 1m
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
  equal_timestamps: 1%
  clock_skew: 2s
timeline: []
faults: { mix: [crash, disk-full, stuck-disk, stuck-disk-crash], until: 1m, pace: { every: 2s, shortest: 200ms, longest: 5s } }
expect:
  - { settles_within: 10m }
limits: { virtual: 2h, events: 5M }
