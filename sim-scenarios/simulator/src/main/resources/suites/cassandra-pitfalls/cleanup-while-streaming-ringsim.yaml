# A node runs cleanup while it receives the ranges of a leaving node. It does not own them yet, so it deletes what it
# has received, and the decommission still succeeds (CASSANDRA-16418, fixed in 4.0.8 and 4.1.1; CASSANDRA-18824, fixed
# in 3.0.30 and 3.11). Run cleanup only while no node joins, leaves or moves. This scenario uses profile ringsim.
ringsim: 1
name: cleanup-while-streaming-ringsim
description: A node with pending ranges rejects a cleanup.
profile: ringsim
ring: { datacenters: { dc1: { nodes: 5, num_tokens: 4, tokens: even } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { data_per_node: 200MiB, sstables: 1 } }
model: { ring_delay: 10s, overrides: [{ node: n5, disk: { write: 200KiB/s } }] }
timeline:
  - { at: 10s, do: decommission, node: n2 }
  - { when: "n2 streams", wait: 1m, do: cleanup, node: n3 }
expect:
  - { operation: cleanup n3, outcome: refused }
  - { replicas_agree: true }
