# A new host takes the place of a dead one, in a ring that is founded during the run.
ringsim: 1
membership: akka-cluster
ring:
  founding: true
  datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3], num_tokens: 4 } }
keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
timeline:
  - { at: 1m, fault: kill, node: n2 }
  - { at: 2m, do: replace, dead: n2, node: n4 }
