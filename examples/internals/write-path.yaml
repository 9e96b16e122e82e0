# Two nodes that both store every row. n1 takes three writes, a periodic commit log sync, a flush and a read.
ringsim: 1
description: Writes, a commit log sync and a flush, for the storage trace
ring:
  datacenters:
    dc1: { nodes: 2, num_tokens: 1 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables:
      users: { rows: 2, row: 16B }
model:
  commitlog_sync: periodic(1s)
timeline:
  - { at: 100ms, do: write, node: n1, key: alice, value: tea }
  - { at: 200ms, do: write, node: n1, key: alice, value: coffee }
  - { at: 1500ms, do: write, node: n1, key: bob, value: milk }
  - { at: 1600ms, do: flush, node: n1 }
  - { at: 1700ms, do: read, node: n1, key: alice }
