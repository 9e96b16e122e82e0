# Is a rolling restart of 30 nodes safe under load?
#   ./ringsim run examples/experiments/rolling-restart.yaml
ringsim: 1
profile: "4.1"
ring:
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 30, num_tokens: 4 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { rows: 200, row: 200B }
      events: { data_per_node: 200GiB, reads: 20k/s, writes: 5k/s }
model:
  token_allocator: random
workload:
  clients: 5
  rate: 5/s
  for: 16m
  consistency: { write: QUORUM, read: QUORUM }
timeline:
  - { name: upgrade, at: 30s, do: rolling-restart, down: 10s, gap: 5s }
expect:
  - { failed_requests: 0 }
  - { p99: 100ms, during: upgrade }
  - { acknowledged_writes_lost: 0 }
