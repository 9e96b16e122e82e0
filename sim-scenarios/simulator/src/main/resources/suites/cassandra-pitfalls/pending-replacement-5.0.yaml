# A replacement counts as one more replica, so a QUORUM write needs three acknowledgements instead of two. If the new
# node stalls, writes time out although two of three replicas are healthy (CASSANDRA-833 by design; CASSANDRA-20993 and
# CASSANDRA-21200 propose changes; 2.2.8 to 5.0.9). This scenario uses profile 5.0.
ringsim: 1
name: pending-replacement-5.0
description: A stalled replacement makes QUORUM writes fail.
profile: "5.0"
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4, tokens: even } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { data_per_node: 200MiB, sstables: 1 }, carts: { rows: 1, row: 20B } }
model: { ring_delay: 10s, replace_delay: 10s, stream_throughput_outbound: 1MiB/s }
workload: { rate: 2/s, mix: { writes: 100% }, keys: { count: 20 }, coordinators: [n1, n2], retries: 0, for: 150s }
timeline:
  - { at: 1s, fault: kill, node: n3 }
  - { at: 40s, do: replace, dead: n3, node: n4 }
  - { when: "n4 streams", wait: 5s, fault: pause, node: n4, for: 8s }
expect:
  - { failed_requests: { min: 1 } }
