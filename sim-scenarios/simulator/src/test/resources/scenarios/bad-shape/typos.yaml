ringsim: 1
ring: { datacenters: { dc1: { num_token: 16, nodes: 3 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables: { orders: { sstables: 60, data_per_node: 420 } }
model:
  ring_delay: 30
  network: { bandwidth: 10Gbit }
timeline:
  - { at: 10, do: bootstrap, node: n7 }
  - { at: 10s, do: bootstrap, node: n8, rak: r1 }
  - { at: 10s, fault: partition, between: [n1, n2], fro: 5s }
expect:
  - { nodes: n7, state: NORMAL }
limit: { virtual: 24h }
