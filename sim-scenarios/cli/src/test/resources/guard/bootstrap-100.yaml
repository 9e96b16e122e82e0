ringsim: 1
description: A node joins a ring of 100.
ring: { datacenters: { dc1: { nodes: 100, num_tokens: 16 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { data_per_node: 2GiB } }
timeline:
  - { at: 10s, do: bootstrap, node: n101 }
expect:
  - { node: n101, state: NORMAL, within: 1h }
