# A dead node is removed, and its machine later starts with the old data directories. Cassandra refuses only a node that
# was decommissioned (Gossiper.isSafeForStartup). This node takes its tokens back without streaming, and lacks the writes
# since its removal, for which no hints exist. Wipe a removed node before it can start. This scenario uses profile ringsim.
ringsim: 1
name: returning-node-ringsim
description: A removed node starts with its old data, and is refused.
profile: ringsim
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
  - { operation: start n4, outcome: refused, cause: not_a_member }
  - { node: n4, state: LEFT }
  - { replicas_agree: true }
