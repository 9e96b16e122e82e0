# n1 hears nothing of a bootstrap and a decommission, but still regards its peers as up. In Cassandra 4.1 it keeps
# writing to the former replicas, which acknowledge the writes. With a metadata log (CEP-21), their responses carry a later
# epoch, so n1 catches up and writes to the new replicas too. This scenario uses profile 4.1.
ringsim: 1
name: stale-coordinator-4.1
description: A coordinator misses a bootstrap and a decommission, and its acknowledged writes are lost.
profile: "4.1"
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1, tokens: even } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables: { orders: { rows: 60, row: 20B } }
model: { commitlog_sync: batch, ring_delay: 2s }
workload: { clients: 2, rate: 5/s, coordinators: [n1], keys: { count: 60 }, value: 20B, for: 24s }
timeline:
  - { at: 10s, fault: loss, message: GOSSIP_DIGEST_ACK, to: n1, for: 14s }
  - { at: 10s, fault: loss, message: GOSSIP_DIGEST_ACK2, to: n1, for: 14s }
  - { at: 10s, do: bootstrap, node: n5, tokens: [-5000000000000000000] }
  - { at: 17s, do: decommission, node: n3 }
expect:
  - { violated: client reads are consistent with writes }
