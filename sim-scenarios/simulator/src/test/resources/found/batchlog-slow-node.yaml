# Cassandra stores each logged batch on two random nodes and waits for both, so one slow node of twelve delays about one batch in six.
ringsim: 1
name: batchlog-slow-node
profile: "4.1"
ring: { datacenters: { dc1: { nodes: 12, num_tokens: 4 } } }
keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 10, row: 100B } } } }
workload: { rate: 10/s, mix: { writes: 100%, batches: 100% }, keys: { count: 20 }, coordinators: [n5, n6, n7, n8], for: 11s }
timeline:
  - { name: slow, at: 1s, fault: delay, to: n1, latency: 300ms, for: 10s }
expect:
  - { p95: { min: 300ms }, during: slow }
  - { p50: { max: 100ms }, during: slow }
