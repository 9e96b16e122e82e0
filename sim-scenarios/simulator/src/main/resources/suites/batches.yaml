# A replica crashes, and then its coordinators crash before they store hints. Only the batchlog can complete their
# batches.
ringsim: 1
name: batches
description: Clients write logged batches while nodes crash in quick succession. No batch may be applied partially.
profile: "2.1"
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2], nodes: 4, num_tokens: 4 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 1 }
    tables:
      orders: { rows: 20, row: 20B }
model:
  commitlog_sync: batch
workload:
  clients: 4
  rate: 6/s
  mix: { writes: 80%, deletes: 0%, batches: 100% }
  keys: { count: 30 }
  retries: 0
  value: 20B
  for: 50s
  routing: random # so that nodes also forward requests for keys that they do not own
timeline:
  - { at: 10s, fault: crash, node: n1, restart_after: 5s }
  - { at: 11.5s, fault: crash, node: [n2, n3], restart_after: 5s }
  - { at: 35s, fault: crash, node: n4, restart_after: 5s }
  - { at: 36.5s, fault: crash, node: [n1, n2], restart_after: 5s }
expect:
  - { acknowledged_writes_lost: 0 }
limits: { virtual: 1h, events: 5M }
