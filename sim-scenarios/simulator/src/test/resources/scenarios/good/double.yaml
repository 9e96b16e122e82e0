# Doubles a ring of 48 nodes under load.
ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 48, num_tokens: 4 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { data_per_node: 100MiB }, users: { rows: 100, row: 100B } }
workload: { rate: 1/s }
timeline:
  - { at: 10s, do: bootstrap, count: 48 }
  - { after: previous, wait: 1min, do: cleanup, node: all }
expect:
  - { node: all, state: NORMAL }
  - { failed_requests: 0 }
