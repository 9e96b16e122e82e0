# Whole hosts, as `ringsim node` runs them: Akka Cluster, file channels and CQL servers, on simulated sockets and disks.
ringsim: 1
name: hosts
description: Whole hosts with CQL clients found a ring, under random faults, operations and schema changes.
membership: akka-cluster
drawn: [racks, replication, storage.gc_grace, storage.memtable, storage.min_threshold]
ring:
  founding: true
  nodes_per_host: 2
  changing_addresses: true
  # The settings of examples/deployment/host.conf.
  host_config: "ringsim.host { cluster-name = Shop, repair-interval = 1d }"
  datacenters: { dc1: { nodes: 8, num_tokens: 4 } }
keyspaces:
  shop:
    tables:
      orders: { rows: 60, row: 100B }
  archive: # a second replication, without clients
    tables:
      invoices: { rows: 10, row: 50B }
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
