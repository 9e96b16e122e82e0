ringsim: 1
description: A client inserts 1,000 rows at QUORUM, through the CQL server of a host.
membership: akka-cluster
ring:
  founding: true
  datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3], num_tokens: 4 } }
keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
timeline:
  - { at: 0s, do: create, table: t, node: n1, retry: 1s }
  - { after: previous, do: write, table: t, node: n1, rows: 1000 }
expect:
  - { failed_requests: 0, type: write }
