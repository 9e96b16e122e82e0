# A node joins 1,000 others. The table has no rows: only its size is modelled.
# For another size: --set ring.datacenters.dc1.nodes=10000
ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 1000 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { data_per_node: 1TiB } }
timeline:
  - { at: 10s, do: bootstrap, count: 1 }
