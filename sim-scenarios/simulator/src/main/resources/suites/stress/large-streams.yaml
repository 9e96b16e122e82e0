# The tables are large enough to stream in large steps. A fault on a link makes its streams send ordinary chunks.
ringsim: 1
name: stress-large-streams
description: Nodes with gigabytes of data join and leave, while throttles change and links, disks and processes fail.
ring:
  datacenters:
    dc1: { nodes: 5, num_tokens: 4 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { data_per_node: 3GiB }
model: { stream_throughput_outbound: 10MiB/s }
timeline:
  - { at: 50s, repeat: 3, every: 1m, do: set, stream_throughput_outbound: 3MiB/s }
  - { at: 80s, repeat: 3, every: 1m, do: set, stream_throughput_outbound: 30MiB/s }
operations: { mix: [bootstrap, decommission, remove, replace], from: 1s, until: 2m }
faults: { mix: all, until: 4m, pace: { every: 20s, shortest: 500ms, longest: 20s } }
expect:
  - { settles_within: 1h }
limits: { virtual: 6h, events: 5M }
