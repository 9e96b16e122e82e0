# Each host is started several times on a directory that is empty, old or foreign, and then on its own.
ringsim: 1
name: wrong-directories
description: "A host does not start on a directory that is not mounted, or was restored alone."
membership: akka-cluster
ring:
  founding: true
  nodes_per_host: 2
  datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3], num_tokens: 4 } }
keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
model: { token_allocator: random, ring_delay: 10s }
timeline:
  - { at: 50s, fault: wrong-directory, node: [n1, n3, n5], restart_after: 1s }
  - { at: 100s, fault: wrong-directory, node: [n1, n3, n5], restart_after: 1s }
  - { at: 150s, fault: wrong-directory, node: [n1, n3, n5], restart_after: 1s }
