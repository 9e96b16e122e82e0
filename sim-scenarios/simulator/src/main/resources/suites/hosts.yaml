# Complete hosts, as `ringsim node` runs them: Akka Cluster, file channels and CQL servers, on simulated sockets and disks.
ringsim: 1
name: hosts
description: Complete hosts with CQL clients, under random starts, faults, operations and schema changes.
hosts:
  count: 4
  seeds: 3
  nodes: 2
  num_tokens: 4
  stream_throughput_outbound: 2KiB/s # slow, so that faults hit running streams
  clients: { for: 3m, every: 200ms, keys: 100 }
  random: { mix: all, until: 2m30s }
limits: { virtual: 1h, events: 50M }
