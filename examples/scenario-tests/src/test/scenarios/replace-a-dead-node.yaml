ringsim: 1
description: A new node replaces one that has crashed.
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables: { orders: { data_per_node: 200MiB } }
timeline:
  - { at: 10s, fault: crash, node: n3 }
  - { at: 1m, do: replace, node: n5, dead: n3 }
expect:
  - { node: n5, state: NORMAL, within: 10m }
