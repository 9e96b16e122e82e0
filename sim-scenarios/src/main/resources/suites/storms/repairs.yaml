# Writes at ONE leave replicas that differ in every way. A repair of any one of them must bring all up to date.
ringsim: 1
name: storm-repairs
description: Nodes crash and are cut off while clients write at ONE and nobody keeps hints. Then one node is repaired.
profile: "2.1"
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 4, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 30, row: 50B }
model:
  commitlog_sync: batch
  max_hint_window: 0s
  read_repair_chance: 0%
  storage: drawn
workload:
  clients: 6
  rate: 6/s
  mix: { writes: 85%, deletes: 15% }
  keys: { count: 40, spread: on-tokens }
  consistency: ONE
  value: 20B
  for: 40s
timeline:
  - { at: 80s, do: repair, node: n2, retry: 20s }
faults: { mix: [crash, partition], until: 40s, pace: { every: 4s, shortest: 2s, longest: 20s } }
expect:
  - { settles_within: 10m }
limits: { virtual: 2h, events: 5M }
