# host4-1 announced LEFT without a majority. After the restarts, its peers kept it as a dead member, and it refused
# another decommission.
ringsim: 1
name: departure-is-not-recorded
description: A decommission ends although all hosts restart before a majority has recorded it.
hosts:
  count: 4
  seeds: 3
  nodes: 2
  num_tokens: 4
model: { token_allocator: random, ring_delay: 10s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: host3 }
  - { at: 0s, do: create, table: t1, node: host3-1, retry: 2s }
  - { at: 0s, do: create, table: t2, node: host3-1, retry: 2s }
  - { at: 0s, do: create, table: app.t3, node: host3-2, retry: 2s }
  - { at: 1.182s, do: start, node: host1 }
  - { at: 13.075s, do: start, node: host2 }
  - { at: 37.06s, do: start, node: host4 }
  - { at: 1m33.606s, fault: crash, node: host3 }
  - { at: 1m47.766s, fault: crash, node: host2 }
  - { at: 1m51.409s, do: start, node: host2 }
  - { at: 1m53.134s, fault: crash, node: host2 }
  - { at: 2m0.195s, do: start, node: host3 }
  - { at: 2m5.101s, do: decommission, node: host4, retry: 5s }
  - { at: 2m10.242s, fault: crash, node: host3 }
  - { at: 2m21.044s, fault: crash, node: host1 }
  - { at: 2m36.447s, do: start, node: host3 }
  - { at: 2m38.003s, do: start, node: host2 }
  - { at: 2m45.851s, do: start, node: host1 }
