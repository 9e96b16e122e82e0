ringsim: 1
ring: { datacenters: { dc1: { nodes: 4 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables: { orders: { data_per_node: 2GiB } }
timeline:
  - { at: 10s, do: bootstrap, node: n5 }
  - { when: "n5 streams", fault: partition, between: [n1, n5], for: 5s }
expect:
  - { node: n5, state: NORMAL, within: 10m }
