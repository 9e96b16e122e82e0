ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2], nodes: 3, num_tokens: 4 } } }
keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 1GiB } } } }
timeline:
  - { at: 1s, do: decommission, node: n9 }
  - { when: "n8 is NORMAL", fault: crash, node: n7 }
  - { at: 1s, fault: partition, between: [n1, n11] }
  - { at: 1s, fault: partition, between: [n1, n1] }
  - { at: 1s, do: bootstrap, node: n1 }
  - { at: 1s, do: bootstrap, node: n4 }
  - { at: 1s, do: bootstrap, node: n4 }
  - { at: 1s, do: bootstrap, node: n5, rack: r3 }
  - { at: 1s, do: rebuild, node: n3, from: dc2 }
  - { at: 1s, do: remove, node: n1, by: n13 }
expect:
  - { node: n12, state: NORMAL }
  - { operation: bootstrap n4, outcome: completed }
  - { operation: decommission n2, outcome: completed }
  - { skew: shopp, max: 1.1 }
