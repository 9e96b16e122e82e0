# Both replicas acknowledge each write and only one is read, so the other cannot hide data that a stream omits.
ringsim: 1
name: stress-streams
description: One node joins and another leaves, while disks are full or hung and nodes crash. All data must arrive.
drawn: [commitlog_sync, storage]
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 3, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables:
      orders: { rows: 30, row: 50B }
model:
  stream_throughput_outbound: 256B/s
  streaming_socket_timeout: 15s
workload:
  clients: 2
  rate: 4/s
  mix: { writes: 70%, deletes: 5% }
  keys: { count: 30 }
  consistency: { write: ALL, read: ONE }
  value: 30B
  for: 2m
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
  equal_timestamps: 1%
  clock_skew: 2s
timeline:
  # Slow disks leave time for a fault between receiving the last byte of a file and adding it to its table.
  - { at: 6s, fault: slow-disk, node: n2, factor: 100, for: 2m }
  - { at: 6s, fault: slow-disk, node: n3, factor: 100, for: 2m }
  - { at: 6s, fault: slow-disk, node: n4, factor: 100, for: 2m }
  - { at: 5s, do: bootstrap, node: n4, retry: 10s }
  - { when: "n4 is NORMAL", do: decommission, node: n1, retry: 10s }
faults: { mix: [crash, disk-full, stuck-disk-crash], until: 2m, pace: { every: 5s, shortest: 500ms, longest: 5s } }
expect:
  - { settles_within: 10m }
limits: { virtual: 2h, events: 5M }
