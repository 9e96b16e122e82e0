# One node takes four writes, a periodic commit log sync and a flush. Each write takes 20ms to get from the commit log
# to the memtable, so the flush finds the write of bob running. The write of carol starts after the barrier.
ringsim: 1
description: Writes, a commit log sync and a flush, for the storage trace
ring:
  datacenters:
    dc1: { nodes: 1, num_tokens: 1 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables:
      users: { rows: 2, row: 16B }
model:
  commitlog_sync: periodic(1s)
  storage: { commitlog_append_delay: 20ms }
timeline:
  - { at: 100ms, do: write, node: n1, key: alice, value: tea }
  - { at: 200ms, do: write, node: n1, key: alice, value: coffee }
  - { at: 1590ms, do: write, node: n1, key: bob, value: milk }
  - { at: 1600ms, do: flush, node: n1 }
  - { at: 1605ms, do: write, node: n1, key: carol, value: juice }
