# host1-1 passes ranges to host1-2. With both down, QUORUM needed three of the four natural and pending replicas, so the
# loss of one host made writes unavailable.
ringsim: 1
name: leaving-host-stops
description: QUORUM stays available while a host with two nodes is down in the middle of its decommission.
hosts: { count: 4, seeds: 4, nodes: 2, num_tokens: 4 }
# The streams are slow, so that host1 stops while its nodes are leaving.
model: { token_allocator: random, commitlog_sync: batch, stream_throughput_outbound: 200B/s }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3, host4] }
  - { at: 40s, do: create, table: t, node: host1 }
  - { at: 42s, do: write, table: t, node: host1, rows: 100 }
  - { at: 45s, do: decommission, node: host1, retry: 5s }
  - { at: 48s, do: stop, node: host1 }
  - { at: 1m30s, do: write, table: t, node: host3, rows: 100 }
  - { at: 1m40s, do: start, node: host1 }
