# A leaving node is killed after one of its stream sessions has completed, and restarts as a normal member. Its second
# decommission skips the ranges in system.transferred_ranges, so their new replicas miss the writes in between
# (CASSANDRA-16290; 3.10 to 5.0.9). Truncate that table before the second attempt, or run repair. This scenario uses
# profile ringsim.
ringsim: 1
name: repeated-decommission-ringsim
description: A repeated decommission streams all ranges again.
profile: ringsim
ring: { datacenters: { dc1: { nodes: 5, num_tokens: 4, tokens: even } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { data_per_node: 200MiB, sstables: 1 }, carts: { rows: 1, row: 20B } }
model: { ring_delay: 10s, overrides: [{ node: n5, disk: { write: 200KiB/s } }] }
timeline:
  - { at: 2s, do: create, table: late, node: n1 }
  - { at: 10s, do: decommission, node: n2 }
  - { when: "n2 streams", wait: 1m, fault: kill, node: n2, restart_after: 10s }
  - { at: 2m, do: write, node: n1, table: late, rows: 50 }
  - { after: previous, do: decommission, node: n2 }
expect:
  - { operation: decommission n2, outcome: failed }
  - { replicas_agree: true }
