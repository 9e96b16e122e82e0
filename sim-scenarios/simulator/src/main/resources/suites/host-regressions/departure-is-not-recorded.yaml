# host4-1 announced LEFT without a majority. After the restarts, its peers kept it as a dead member, and it refused
# another decommission. This is seed 575 of the suite hosts.
ringsim: 1
name: departure-is-not-recorded
description: A decommission ends although all hosts restart before a majority has recorded it.
seed: 575
hosts:
  token_allocator: random
  count: 4
  seeds: 3
  nodes: 2
  num_tokens: 4
  ring_delay: 10s
  stream_throughput_outbound: 2KiB/s
  clients: { for: 3m, every: 200ms, keys: 100 }
timeline:
  - { at: 0s, do: start, host: host3 }
  - { at: 0s, do: create, table: t1, via: host3-1, retry: 2s }
  - { at: 0s, do: create, table: t2, via: host3-1, retry: 2s }
  - { at: 0s, do: create, table: app.t3, via: host3-2, retry: 2s }
  - { at: 1.182s, do: start, host: host1 }
  - { at: 13.075s, do: start, host: host2 }
  - { at: 37.06s, do: start, host: host4 }
  - { at: 37.06s, fault: corrupt-transfer, host: host4 }
  - { at: 1m33.606s, fault: crash, host: host3 }
  - { at: 1m47.766s, fault: crash, host: host2 }
  - { at: 1m51.409s, do: start, host: host2 }
  - { at: 1m53.134s, fault: crash, host: host2 }
  - { at: 2m0.195s, do: start, host: host3 }
  - { at: 2m5.101s, do: decommission, host: host4 }
  - { at: 2m10.242s, fault: crash, host: host3 }
  - { at: 2m19.256s, do: cleanup, host: host4 }
  - { at: 2m21.044s, fault: crash, host: host1 }
  - { at: 2m36.447s, do: start, host: host3 }
  - { at: 2m38.003s, do: start, host: host2 }
  - { at: 2m45.851s, do: start, host: host1 }
