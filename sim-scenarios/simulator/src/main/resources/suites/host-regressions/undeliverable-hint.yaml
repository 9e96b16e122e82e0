# The first hints for a replica belong to a table that is then dropped. The later hints must still be delivered.
ringsim: 1
name: undeliverable-hint
description: "Hints for a dropped table do not block other hints."
membership: akka-cluster
ring:
  founding: true
  nodes_per_host: 2
  datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3], num_tokens: 4 } }
keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
model: { token_allocator: random, ring_delay: 10s }
timeline:
  - { at: 30s, do: create, table: a, node: n1 }
  - { at: 31s, do: create, table: b, node: n1 }
  - { at: 35s, do: stop, node: n5 }
  - { at: 45s, do: write, table: a, node: n1, rows: 20 }
  - { at: 47s, do: drop, table: a, node: n1 }
  - { at: 50s, do: write, table: b, node: n1, rows: 200 }
  - { at: 1m, do: start, node: n5 }
