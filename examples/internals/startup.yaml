# Every way in which a Cassandra 0.6 node starts. The seeds n1 and n2 found the ring with random tokens. n2 crashes,
# replays its commit log, and keeps its stored token. n3 bootstraps, and gets its token from the most loaded node.
# n4 joins without a bootstrap, at a configured token.
ringsim: 1
name: startup
description: Two seeds found a ring, one of them restarts, and two nodes join.
profile: "0.6"
ring: { datacenters: { dc1: { racks: [r1], nodes: 2, num_tokens: 1 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables: { orders: { rows: 100, row: 100B } }
timeline:
  - { at: 1s, do: write, node: n1, key: alice, value: paid }
  - { at: 12s, fault: crash, node: n2 }
  - { at: 15s, do: start, node: n2 }
  - { at: 20s, do: bootstrap, node: n3 }
  - { at: 3m, do: bootstrap, node: n4, tokens: [1000], auto_bootstrap: false }
expect:
  # Without a bootstrap, n4 owns a range but has none of its rows.
  - { violated: every replica holds its ranges }
