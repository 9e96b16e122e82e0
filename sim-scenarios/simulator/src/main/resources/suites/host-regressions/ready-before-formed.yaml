# The first seed starts long before the others. It must not found a ring of its own nodes: the other seeds would then
# own ranges without having their rows.
ringsim: 1
name: ready-before-formed
description: The first seed accepts no write until all seeds have met and founded the ring.
membership: akka-cluster
ring:
  founding: true
  nodes_per_host: 2
  datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3], num_tokens: 4 } }
keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
model: { token_allocator: random, ring_delay: 10s }
timeline:
  - { at: 0s, do: start, node: n1 }
  - { at: 20s, do: create, table: t, node: n1, retry: 1s }
  - { at: 22s, do: write, table: t, node: n1, rows: 200 }
  - { at: 30s, do: start, node: [n3, n5] }
  - { at: 50s, do: write, table: t, node: n1, rows: 20 }
  - { at: 1m, do: read, table: t, node: n5 }
