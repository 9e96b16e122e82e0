# Faults last long enough for nodes to be marked down, and for silent joining nodes to be evicted from gossip.
ringsim: 1
name: stress-gossip
description: Nodes join, leave and die while others are partitioned or paused for minutes. All must agree on the ring afterwards.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { nodes: 6, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables:
      orders: { data_per_node: 20MiB }
model:
  stream_throughput_outbound: 1MiB/s
  streaming_socket_timeout: 15s
timeline: []
operations: { mix: [bootstrap, decommission, remove, replace], from: 1s, until: 2m }
faults: { mix: [crash, pause, partition], until: 6m, pace: { every: 50s, shortest: 10s, longest: 90s } }
expect:
  - { settles_within: 10m }
limits: { virtual: 2h, events: 5M }
