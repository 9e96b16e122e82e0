ringsim: 1
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      archive: { data_per_node: 200MiB }
      orders: { rows: 20, row: 100B }
workload:
  rate: 5/s
  mix: { writes: 40%, deletes: 20% }
  keys: { count: 20 }
  consistency: QUORUM
profile: "5.0"
model:
  max_hint_window: 0s
  storage: { gc_grace: 10d }
faults:
  mix: [crash]
  from: 3m
  until: 4m
  pace: { every: 10s, shortest: 5s, longest: 1m }
timeline:
  - { at: 10s, do: bootstrap, node: n5 }
  - { after: previous, do: decommission, node: n1 }
  - { after: previous, do: cleanup, node: all }
expect:
  - { node: n5, state: NORMAL, within: 10m }
