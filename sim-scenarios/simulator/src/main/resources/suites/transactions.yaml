# Conditional writes to one partition contend constantly, because each takes several slow round trips.
ringsim: 1
name: transactions
description: Clients compete for one number with conditional writes and counters, while messages are delayed or lost and nodes crash.
profile: "2.1"
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 3, num_tokens: 4 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { rows: 10, row: 20B }
model:
  commitlog_sync: batch
  network: { latency: lognormal(p50=10ms, p99=200ms) }
workload:
  clients: 3
  rate: 10/s
  mix: { writes: 30%, deletes: 25%, adds: 100% }
  keys: { count: 3, spread: uniform }
  equal_timestamps: 50%
  value: 20B
  for: 1m
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
timeline:
  - { at: 10s, fault: loss, rate: 10%, for: 15s }
  - { at: 30s, fault: crash, node: [n1, n2], restart_after: 1s }
  - { at: 40s, fault: crash, node: [n1, n2, n3], restart_after: 1s }
  - { at: 50s, fault: duplicate, rate: 20%, for: 10s }
expect:
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
