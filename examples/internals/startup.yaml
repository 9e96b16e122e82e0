# Every way in which a Cassandra 0.6 node starts. The seeds n1 and n2 found the ring. n3 bootstraps, and gets its token
# from the most loaded node. n4 joins without a bootstrap, with a random token. n2 crashes, and replays its commit log.
ringsim: 1
name: startup
description: Two seeds found a ring, two nodes join it, and one node restarts.
profile: "0.6"
ring: { datacenters: { dc1: { racks: [r1], nodes: 2, num_tokens: 1, tokens: even } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables: { orders: { rows: 100, row: 100B } }
workload: { rate: 1/s, consistency: ONE }
timeline:
  - { at: 12s, fault: crash, node: n2 }
  - { at: 15s, fault: restart, node: n2 }
  - { at: 20s, do: bootstrap, node: n3 }
  - { at: 3m, do: bootstrap, node: n4, auto_bootstrap: false }
