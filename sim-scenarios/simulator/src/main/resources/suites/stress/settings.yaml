# Random restarts undo the changes on some nodes, so that the nodes of one ring have different settings.
ringsim: 1
name: stress-settings
description: Throttles, timeouts and hinted handoff are changed again and again, while a node joins and others crash or pause.
drawn: [commitlog_sync]
ring:
  datacenters:
    dc1: { nodes: 4, num_tokens: 2 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 30, row: 50B }
      archive: { data_per_node: 200MiB }
model: { stream_throughput_outbound: 2MiB/s }
workload:
  clients: 3
  rate: ["ramp(2/s, 12/s, 40s)", "hold(4/s, 20s)"]
  mix: { writes: 60%, deletes: 5%, batches: 10% }
  keys: { count: 30 }
  routing: random # so that nodes also forward requests for keys that they do not own
  equal_timestamps: 1%
  clock_skew: 2s
timeline:
  - { at: 2s, do: bootstrap, node: n5, retry: 10s }
  - { at: 5s, repeat: 3, every: 20s, do: set, stream_throughput_outbound: 256KiB/s, write_request_timeout: 200ms, read_request_timeout: 300ms }
  - { at: 10s, repeat: 3, every: 20s, do: set, node: [n1, n2], max_hint_window: 0s, compaction_throughput: 1MiB/s }
  - { at: 15s, repeat: 3, every: 20s, do: set, stream_throughput_outbound: 4MiB/s, write_request_timeout: 6s, read_request_timeout: 8s }
  - { at: 20s, repeat: 3, every: 20s, do: set, max_hint_window: 1h, hinted_handoff_throttle: 64KiB/s }
faults: { mix: [crash, pause, partition], until: 1m, pace: { every: 10s, shortest: 500ms, longest: 10s } }
expect:
  - { settles_within: 10m }
limits: { virtual: 2h, events: 5M }
