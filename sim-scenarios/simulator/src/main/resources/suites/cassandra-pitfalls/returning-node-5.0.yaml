# A dead node is removed, and its machine later starts with the old data directories. Cassandra refuses only a node that
# was decommissioned (Gossiper.isSafeForStartup). This node takes its tokens back without streaming, and lacks the writes
# since its removal, for which no hints exist. Wipe a removed node before it can start. This scenario uses profile 5.0.
ringsim: 1
name: returning-node-5.0
description: A removed node starts with its old data, is a member again, and serves stale reads.
profile: "5.0"
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1, tokens: even } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables: { orders: { rows: 60, row: 20B } }
workload: { rate: 2/s, mix: { writes: 50% }, keys: { count: 100 }, value: 20B, consistency: { write: ALL, read: ONE }, for: 4m }
timeline:
  - { at: 5s, fault: kill, node: n4 }
  - { when: "n4 is down", do: remove, node: n4, by: n1 }
  - { after: previous, wait: 2m, do: start, node: n4 }
expect:
  - { operation: start n4, outcome: completed }
  - { node: n4, state: NORMAL }
  - { violated: client reads are consistent with writes }
  - { violated: every replica gets every write }
