# n1 hears nothing of a bootstrap and a decommission, but still regards its peers as up. In Cassandra 4.1 it keeps
# writing to the former replicas, which acknowledge the writes. With a metadata log (CEP-21), their responses carry a later
# epoch, so n1 catches up and writes to the new replicas too. This scenario uses profile ringsim.
ringsim: 1
name: stale-coordinator-ringsim
description: A coordinator misses a bootstrap and a decommission, and the replicas correct it.
profile: ringsim
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1, tokens: even } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables: { orders: { rows: 60, row: 20B } }
model: { commitlog_sync: batch, ring_delay: 2s }
workload: { clients: 2, rate: 5/s, coordinators: [n1], keys: { count: 60 }, value: 20B, for: 24s }
timeline:
  - { at: 10s, fault: loss, message: CLUSTER_DELTA, to: n1, for: 14s }
  - { at: 10s, fault: loss, message: CLUSTER_GOSSIP, to: n1, for: 14s }
  - { at: 10s, fault: loss, message: METADATA_PREPARE, to: n1, for: 14s }
  - { at: 10s, fault: loss, message: METADATA_PROPOSE, to: n1, for: 14s }
  - { at: 10s, fault: loss, message: METADATA_COMMIT, to: n1, for: 14s }
  - { at: 10s, do: bootstrap, node: n5, tokens: [-5000000000000000000] }
  - { at: 17s, do: decommission, node: n3 }
expect:
  - { acknowledged_writes_lost: 0 }
  - { failed_requests: 0 }
