# A stored row above 128 KiB is read on demand, and passes through compactions and validations as a lazy row.
ringsim: 1
name: stress-large-rows
description: Clients overwrite and delete a few rows of 150 KiB, while nodes crash, compact and repair.
ring:
  datacenters:
    dc1: { nodes: 3, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 4, row: 150KiB }
model:
  storage: { memtable: 400KiB }
workload:
  rate: 3/s
  mix: { writes: 50%, deletes: 10%, scans: 10% }
  keys: { count: 4 }
  value: 150KiB
  for: 20s
timeline:
  - { at: 12s, do: repair, node: n2, retry: 3s }
faults: { mix: [crash, partition], until: 20s }
expect:
  - { settles_within: 10m }
