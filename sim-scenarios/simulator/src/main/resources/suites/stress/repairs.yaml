# Writes at ONE leave the replicas inconsistent in every way. A repair of any one replica must update all of them.
ringsim: 1
name: stress-repairs
description: Nodes crash and are partitioned while clients write at ONE without hints. Then one node is repaired while the faults continue.
drawn: [commitlog_sync, storage]
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 4, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 30, row: 50B }
model:
  max_hint_window: 0s
  stream_throughput_outbound: 2KiB/s
  streaming_socket_timeout: 15s
workload:
  clients: 6
  rate: 6/s
  mix: { writes: 85%, deletes: 15% }
  keys: { count: 40, spread: on-tokens }
  consistency: ONE
  value: 20B
  for: 40s
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
  equal_timestamps: 1%
  clock_skew: 2s
timeline:
  - { at: 42s, do: repair, node: n2, retry: 3s }
faults: { mix: [crash, partition], until: 2m, pace: { every: 6s, shortest: 1s, longest: 15s } }
expect:
  - { settles_within: 10m }
limits: { virtual: 2h, events: 5M }
