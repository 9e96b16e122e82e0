ringsim: 1
ring: { datacenters: { dc1: { racks: [r1], nodes: 5, num_tokens: 1 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { data_per_node: 1GiB } } }
timeline:
  - { at: 1s, do: move, node: n1, token: -42 }
  - { when: "n1 is MOVING", do: rebuild, node: n2, from: dc1, keyspace: shop }
  - { at: 90m, do: repair, node: n2, keyspace: shop, primary_range: true, preview: false }
  - { at: 2h, do: cleanup, node: n2 }
  - { at: 3h, do: drain, node: n3 }
  - { at: 4h, fault: crash, node: n3 }
  - { at: 5h, do: remove, node: n3, by: n1 }
  - { at: 6h, do: remove, node: n3, force: true }
  - { at: 7h, do: assassinate, node: n3 }
  - { at: 8h, do: bootstrap, node: n6, auto_bootstrap: false }
  - { at: 9h, do: decommission, node: n4, force: true }
  - { at: 10h, do: resume, node: n4 }
expect:
  - { operation: move n1, outcome: completed }
