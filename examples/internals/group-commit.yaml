# One node with group commit. 18 writes share one fsync and overflow a 4 KiB segment, which the flush then discards.
ringsim: 1
description: Group commit, a new commit log segment and a discarded one
ring:
  datacenters:
    dc1: { nodes: 1, num_tokens: 1 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables:
      users: { rows: 2, row: 16B }
model:
  commitlog_sync: group(50ms)
  storage: { commitlog_segment: 4KiB }
timeline:
  - at: 100ms
    repeat: 18
    every: 1ms
    do: write
    node: n1
    key: alice
    value: 012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789
  - { at: 1s, do: flush, node: n1 }
