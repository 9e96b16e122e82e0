# A table is dropped and created again while a replica is down. The hints of the old table must not reach the new one.
ringsim: 1
name: hints-of-a-dropped-table
description: "Hints of a dropped table are not delivered into its successor."
membership: akka-cluster
ring:
  founding: true
  nodes_per_host: 2
  datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3], num_tokens: 4 } }
keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
model: { token_allocator: random, ring_delay: 10s }
timeline:
  - { at: 30s, do: create, table: t, node: n1 }
  - { at: 35s, fault: kill, node: n5 }
  - { at: 45s, do: write, table: t, node: n1, rows: 100 }
  - { at: 50s, do: drop, table: t, node: n1 }
  - { at: 52s, do: create, table: t, node: n1 }
  - { at: 55s, do: start, node: n5 }
