ringsim: 1
description: Every fault that applies to whole hosts, one after the other.
membership: akka-cluster
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 2 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables: { orders: { rows: 30, row: 50B } }
model: { ring_delay: 4s, replace_delay: 2s, commitlog_sync: batch }
workload: { clients: 2, rate: 4/s, mix: { writes: 50%, batches: 20%, adds: 50% }, keys: { count: 4 }, for: 1m }
timeline:
  - { at: 1s, fault: loss, message: MUTATION, next: 1 }
  - { at: 2s, fault: delay, message: READ, latency: 1s, next: 1 }
  - { at: 3s, fault: duplicate, message: MUTATION, next: 1 }
  - { at: 4s, fault: pause, node: n2, for: 1s }
  - { after: previous, fault: partition, between: [n2, all], for: 1s }
  - { after: previous, fault: hold, between: [n3, all], for: 1s }
  - { after: previous, fault: loss, rate: 5%, for: 1s }
  - { after: previous, fault: delay, latency: 50ms, for: 1s }
  - { after: previous, fault: reorder, rate: 50% }
  - { after: previous, wait: 1s, fault: heal }
  - { after: previous, fault: slow-disk, node: n1, factor: 100, for: 1s }
  - { after: previous, fault: stuck-disk, node: n2, for: 1s }
  - { after: previous, fault: disk-full, node: n3, for: 1s }
  - { after: previous, fault: wrong-clock, node: n4, ahead: 10ms, for: 1s }
  - { after: previous, fault: stuck-disk-crash, node: n4, for: 1s }
  - { after: previous, wait: 20s, fault: crash, node: n3, restart_after: 10s }
  - { after: previous, wait: 20s, fault: kill, node: n2 }
  - { after: previous, wait: 1s, do: start, node: n2 }
  - { after: previous, wait: 20s, do: stop, node: n1, restart_after: 5s }
  - { after: previous, wait: 20s, fault: lose-disk, node: n4 }
  - { after: previous, wait: 10s, do: replace, dead: n4, node: n5, retry: 5s }
  - { with: previous, fault: corrupt-message, rate: 10%, for: 20s }
  - { with: previous, fault: corrupt-file, node: n1 }
  - { at: 3m30s, fault: bandwidth, node: n1, rate: 10KiB/s, for: 2s }
  - { after: previous, fault: reset, between: [n1, n2] }
  - { at: 4m, fault: partition, between: [n3, all], for: 90s }
  - { at: 3m38s, fault: disk-full, node: n3, for: 4s }
  - { at: 3m39s, do: create, table: t, node: n1 }
  - { at: 3m45s, fault: wrong-directory, node: n2, restart_after: 1s }
  - { at: 7m, fault: bit-rot, node: n1 }
