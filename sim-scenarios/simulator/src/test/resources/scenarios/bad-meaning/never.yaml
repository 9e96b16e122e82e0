ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2], nodes: 3, num_tokens: 4 } } }
keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 1GiB } } } }
timeline:
  - { when: "n1 is LEFT", fault: crash, node: n2 }
  - { when: "n1 is JOINING", fault: crash, node: n2 }
  - { at: 1s, do: resume, node: n1 }
  - { at: 1s, do: start, node: n3 }
