# ./ringsim run examples/faults.yaml --seed 8 --set model.ring_delay=10s
ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 4 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { data_per_node: 2GiB } } }
timeline:
  - { at: 10s, do: bootstrap, node: n7 }
  - { at: 20s, fault: slow-disk, node: n1, factor: 10, for: 1m }
  - { at: 20s, fault: loss, rate: 1%, for: 1m }
  - { at: 25s, fault: corrupt-file, node: n2, files: 1 }
  - { at: 30s, fault: hold, between: [n3, n4], for: 2s }
  - { at: 32s, fault: delay, latency: 50ms, for: 10s }
  - { at: 33s, fault: reorder, rate: 5%, for: 10s }
  - { at: 34s, fault: duplicate, rate: 5%, for: 10s }
  - { at: 35s, fault: corrupt-message, rate: 0.01%, between: [n2, n7], for: 10s }
  - { at: 35s, fault: loss, message: CLUSTER_HEARTBEAT, to: n2, next: 3, for: 10s }
  - { at: 35s, fault: delay, message: CLUSTER_HEARTBEAT_RSP, latency: 500ms, for: 10s }
  - { at: 5s, fault: duplicate, message: CLUSTER_DELTA, from: n7, for: 1m }
  - { at: 36s, fault: stuck-disk, node: n4, for: 2s }
  - { at: 37s, fault: pause, node: n3, for: 3s }
  - { at: 38s, fault: wrong-clock, node: n4, ahead: 30s, for: 1m }
  - { at: 38s, fault: wrong-clock, node: n2, behind: 2s }
  - { when: "n7 is NORMAL", fault: crash, node: n5 }
  - { at: 10m, do: start, node: n5 }
  - { at: 11m, fault: crash, node: n6, restart_after: 30s }
  - { at: 12m, fault: partition, between: [[n1, n2], [n3, n4, n5, n6, n7]], for: 5s }
  - { at: 12m30s, fault: stuck-disk-crash, node: n2, after_changes: 3, for: 10s }
  - { at: 13m, fault: disk-full, node: n1 }
  - { at: 14m, fault: heal }
expect:
  - { operation: bootstrap n7, outcome: completed, within: 1h }
  - { retries: { max: 10 } }
  - { bytes_in: n7, min: 100MiB }
  - { bytes_out: n2, max: 2GiB }
  - { skew: shop, max: 2 }
  - { replicas_agree: true }
  - { views_agree: true, within: 1h }
