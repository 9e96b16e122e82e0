ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2], nodes: 3, num_tokens: 4 } } }
keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 1GiB } } } }
timeline:
  - { do: bootstrap, node: n4 }
  - { at: 1s, when: n1 streams, do: decommission, node: n1 }
  - { at: 1s }
  - { at: 1s, do: decommission, fault: crash, node: n1 }
  - { at: 1s, do: decomission, node: n1 }
  - { at: 1s, do: crash, node: n1 }
  - { at: 1s, fault: bootstrap, node: n1 }
  - { at: 1s, do: decommission }
  - { when: "n1 is OK", do: decommission, node: n1 }
  - { when: soon, do: decommission, node: n1 }
  - { when: "n1 has received 130%", do: decommission, node: n1 }
  - { at: -1s, do: decommission, node: n1 }
  - just a word
  - { at: 1m, do: replace, node: n4 }
