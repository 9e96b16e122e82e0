# Under a periodic sync, a power loss of all replicas destroys the writes that were acknowledged since the last fsync.
ringsim: 1
name: power-loss-of-all-hosts
description: With the default settings, a power loss of all hosts destroys no acknowledged write.
membership: akka-cluster
ring: { datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3], num_tokens: 4 } } }
keyspaces:
  shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { orders: { rows: 20, row: 100B } } }
workload: { clients: 2, rate: 4/s, mix: { writes: 80% }, keys: { count: 20 }, consistency: QUORUM, for: 8s }
timeline:
  - { at: 8s, fault: crash, node: [n1, n2, n3], restart_after: 1s }
expect:
  - { acknowledged_writes_lost: 0 }
