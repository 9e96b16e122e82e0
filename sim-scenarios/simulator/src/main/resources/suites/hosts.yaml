# Whole hosts, as `ringsim node` runs them: Akka Cluster, file channels and CQL servers, on simulated sockets and disks.
ringsim: 1
name: hosts
description: Whole hosts with CQL clients found a ring, under random faults, operations and schema changes.
membership: akka-cluster
ring:
  founding: true
  nodes_per_host: 2
  # Each host has a rack to itself, including those that join, so that no host has two replicas of a row.
  datacenters: { dc1: { nodes: 8, racks: [r1, r2, r3, r4, r5, r6, r7, r8], num_tokens: 4 } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  stream_throughput_outbound: 2KiB/s # slow, so that faults hit running streams
workload:
  transport: cql
  clients: 2
  rate: 4/s
  mix: { writes: 55%, deletes: 15%, batches: 10%, scans: 20%, adds: 20%, statements: 40% }
  keys: { count: 20 }
  value: 30B
  for: 2m30s
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
  equal_timestamps: 1%
  clock_skew: 2s
operations: { mix: [all, schema, snapshot], from: 15s, until: 2m }
faults: { mix: all, from: 15s, until: 2m30s }
timeline:
  - { at: 40s, fault: disk-full, node: [n3, n4], for: 20s } # random ones rarely meet a schema change
expect:
  - { settles_within: 10m }
limits: { virtual: 1h, events: 50M }
