# Most nodes learn of each step of a topology change late, or only from the responses of replicas. Changes overlap, and each
# must be planned again when another one finishes first.
ringsim: 1
name: stress-topology
description: Nodes join and leave at the same time, while the metadata log's messages are lost and delayed.
drawn: [commitlog_sync]
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 9, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 200, row: 100B }
model:
  token_allocator: random
  stream_throughput_outbound: 2KiB/s
  streaming_socket_timeout: 15s
workload:
  clients: 4
  rate: 10/s
  mix: { writes: 40%, deletes: 10%, batches: 10%, scans: 20%, adds: 30% }
  keys: { count: 24 }
  value: 30B
  for: 50s
  routing: random
  application_retries: 1
  equal_timestamps: 1%
  clock_skew: 2s
timeline:
  - { at: 1s, fault: loss, message: METADATA_COMMIT, rate: 60%, for: 45s }
  - { at: 1s, fault: delay, message: CLUSTER_DELTA, latency: 3s, for: 45s }
  - { at: 1s, fault: delay, message: MUTATION, latency: 300ms, to: [n2, n5, n8], for: 45s }
  - { at: 1s, fault: delay, message: PAXOS_PROPOSE, latency: 100ms, for: 45s }
  - { at: 2s, do: bootstrap, node: n10, retry: 3s }
  - { at: 2s, do: bootstrap, node: n11, retry: 3s }
  - { at: 8s, do: decommission, node: n3, retry: 3s }
  - { at: 8s, do: decommission, node: n7, retry: 3s }
  - { at: 25s, do: decommission, node: n10, retry: 3s }
faults: { mix: [crash, pause, partition], until: 40s, pace: { every: 25s, shortest: 2s, longest: 8s } }
expect:
  - { settles_within: 10m }
limits: { virtual: 1h, events: 5M }
