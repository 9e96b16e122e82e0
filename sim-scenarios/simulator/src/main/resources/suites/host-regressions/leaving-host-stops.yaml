# host1-1 passes ranges to host1-2. With both down, QUORUM needed three of the four natural and pending replicas, so the
# loss of one host made writes unavailable. Found by seed 876 of the suite hosts.
ringsim: 1
name: leaving-host-stops
description: QUORUM stays available while a host with two nodes is down in the middle of its decommission.
hosts: { count: 4, nodes: 2, num_tokens: 4, ring_delay: 4s, token_allocator: random }
timeline:
  - { at: 0s, do: start, host: [host1, host2, host3, host4] }
  - { at: 40s, do: create, table: t, via: host1 }
  - { at: 45s, do: decommission, host: host1 }
  - { at: 48s, do: stop, host: host1 }
  - { at: 1m30s, do: write, table: t, via: host3, rows: 100 }
  - { at: 1m40s, do: start, host: host1 }
