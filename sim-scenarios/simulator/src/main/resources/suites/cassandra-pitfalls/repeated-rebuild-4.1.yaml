# A rebuild without a source datacenter streams from the empty nodes of its own (CASSANDRA-17870). The operator repeats
# it with the right source, but the node finds the ranges in system.available_ranges, streams nothing, and reports
# success (CASSANDRA-8838; 2.2 to 4.1). Cassandra 5.0 aborts the second rebuild instead (CASSANDRA-17679). Truncate that
# table first, or run repair. This scenario uses profile 4.1.
ringsim: 1
name: repeated-rebuild-4.1
description: A second rebuild streams nothing, and the node stays empty.
profile: "4.1"
ring: { datacenters: { old: { nodes: 3, num_tokens: 1, tokens: even }, new: { nodes: 3, num_tokens: 1 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, old: 3 }
    tables: { orders: { data_per_node: 100MiB, sstables: 1 } }
timeline:
  - { at: 10s, do: alter, node: n1, keyspace: shop, dc: new, replication_factor: 3 }
  - { after: previous, do: rebuild, node: n4, keyspace: shop }
  - { after: previous, do: rebuild, node: n4, keyspace: shop, from: old }
  - { after: previous, do: rebuild, node: n5, keyspace: shop, from: old }
  - { after: previous, do: rebuild, node: n6, keyspace: shop, from: old }
expect:
  - { violated: every replica holds its ranges }
