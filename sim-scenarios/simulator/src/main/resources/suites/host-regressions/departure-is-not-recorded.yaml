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
model: { token_allocator: random, commitlog_sync: batch, stream_throughput_outbound: 500B/s }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 25s, do: start, node: host4 }
  - { at: 40s, do: create, table: t, node: host1 }
  - { at: 42s, do: write, table: t, node: host1, rows: 100 }
  - { at: 45s, do: decommission, node: host4, retry: 5s }
  # host4-1 streams all its data, but cannot propose the entries that follow.
  - { when: "host4-1 streams", fault: loss, message: METADATA_PREPARE, for: 30s }
  - { at: 70s, fault: crash, node: [host1, host2, host3, host4] }
  - { at: 80s, do: start, node: [host1, host2, host3, host4] }
