extends: _base.yaml
description: Grow from three nodes to six, and raise the stream throughput on the way.
tags: [grow]
ring: { datacenters: { dc1: { nodes: 3 } } }
model: { stream_throughput_outbound: 1MiB/s }
timeline:
  - { at: 10s, do: bootstrap, count: 3 }
  - { after: previous, do: cleanup, node: all }
  - { at: 1m, do: set, stream_throughput_outbound: 24MiB/s }
expect:
  - { node: all, state: NORMAL }
  - { skew: archive, max: 1.5 }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
