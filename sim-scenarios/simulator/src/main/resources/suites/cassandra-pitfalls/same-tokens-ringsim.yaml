# Two new nodes start in the same second. The token allocator sees the same ring on both, so they take the same tokens,
# stream the same data, and both accept clients. Each peer ignores one of them (CASSANDRA-16364; the allocator is the
# default since 4.0, and there is no fix up to 5.0.9). Start one node at a time, or set initial_token. This scenario
# uses profile ringsim.
ringsim: 1
name: same-tokens-ringsim
description: Two nodes that start together get distinct tokens.
profile: ringsim
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 16 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { data_per_node: 1GiB, sstables: 1 } }
timeline:
  - { at: 10s, do: bootstrap, node: n5 }
  - { at: 10s, do: bootstrap, node: n6, retry: 10s }
expect:
  - { views_agree: true }
