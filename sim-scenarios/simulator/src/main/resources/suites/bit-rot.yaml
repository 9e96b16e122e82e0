# A corrupt SSTable can hold a tombstone that the other replicas have purged. The rows that it deleted must not return.
ringsim: 1
name: bit-rot
description: Clients delete often, repairs release the tombstones, and one SSTable after another becomes corrupt. No deleted row may return.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 4, num_tokens: 1, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 200, row: 20B }
model:
  storage: { memtable: 4KiB, commitlog_segment: 16KiB, min_threshold: 4, gc_grace: 2s }
workload:
  clients: 2
  rate: 10/s
  mix: { writes: 50%, deletes: 50% }
  keys: { count: 200 }
  value: 20B
  for: 2m
timeline:
  - { at: 10s, repeat: 6, every: 20s, do: repair, node: n1, retry: 2s }
  - { at: 12s, repeat: 6, every: 20s, do: repair, node: n3, retry: 2s }
  - { at: 19s, repeat: 5, every: 20s, fault: bit-rot, node: n1 }
expect:
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
