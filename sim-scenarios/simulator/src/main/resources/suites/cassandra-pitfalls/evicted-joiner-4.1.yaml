# The gossip of a joining node is lost for 100 s, while its streams continue. Its peers evict it, and drop its pending
# ranges. It later joins without the writes of that time (CASSANDRA-15439, which raised the timeout to 60 s in 4.0.14
# and 4.1, and to 300 s in 5.0). Run repair after such a join. This scenario uses profile 4.1.
ringsim: 1
name: evicted-joiner-4.1
description: A joining node is evicted for a while, and joins without the writes of that time.
profile: "4.1"
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4, tokens: even } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { data_per_node: 200MiB, sstables: 1 }, carts: { rows: 1, row: 20B } }
model: { stream_throughput_outbound: 200KiB/s }
timeline:
  - { at: 2s, do: create, table: late, node: n1 }
  - { at: 10s, do: bootstrap, node: n5, retry: 10s }
  - { at: 90s, fault: loss, message: GOSSIP_DIGEST_SYN, from: n5, for: 100s }
  - { at: 90s, fault: loss, message: GOSSIP_DIGEST_ACK, from: n5, for: 100s }
  - { at: 90s, fault: loss, message: GOSSIP_DIGEST_ACK2, from: n5, for: 100s }
  - { at: 3m, do: write, node: n1, table: late, rows: 50 }
expect:
  - { violated: every replica gets every write }
