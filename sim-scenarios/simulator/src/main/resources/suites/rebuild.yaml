# A node that joins without streaming owns ranges for which it has no data, until it is rebuilt.
ringsim: 1
name: rebuild
description: A node joins without streaming, is rebuilt, and then moves to another token.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 4, num_tokens: 1, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 200, row: 100B }
timeline:
  - { at: 10s, do: bootstrap, node: n5, tokens: [1000000000000000000], auto_bootstrap: false }
  - { at: 1m, do: rebuild, node: n5 }
  - { at: 2m, do: move, node: n5, token: 6000000000000000000 }
expect:
  - { operation: rebuild n5, outcome: completed }
  - { operation: move n5, outcome: completed }
  - { replicas_agree: true }
limits: { virtual: 1h, events: 5M }
