# A replica that detects a corrupt SSTable fails the read, and the coordinator asks the next replica.
ringsim: 1
name: corrupt-rows
description: Bits flip in the SSTables of one replica while clients read. No read may return a value that was never written.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 3, num_tokens: 1, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  storage: { memtable: 4KiB, commitlog_segment: 16KiB, min_threshold: 4 }
workload:
  clients: 4
  rate: 20/s
  mix: { writes: 15%, deletes: 2%, scans: 20% }
  keys: { count: 40 }
  value: 300B
  for: 1m
  equal_timestamps: 1%
  clock_skew: 2s
timeline:
  - { at: 30s, fault: bit-rot, node: n1, files: 10 }
expect:
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
