ringsim: 1
ring: { datacenters: { dc1: { nodes: 5 } } }
keyspaces:
  app: { replication: { class: SimpleStrategy, rf: 3 }, tables: { événements: { data: 5GB } } }
timeline:
  - { at: 10s, do: bootstrap, count: 2, rack: r9 }
  - { at: 10s, do: decommission, count: 9 }
  - { at: 10s, do: decommission, node: n1, count: 2 }
  - { at: 10s, do: bootstrap, node: "a|b" }
expect:
  - { node: n7, state: NORMAL }
