ringsim: 1
description: With a timeout of 4s, a partition of 8s takes a second node out of service.
ring:
  datacenters: { dc1: { nodes: 5 } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables: { orders: { data_per_node: 1GiB } }
model:
  failure_detector: { name: fixed-timeout, timeout: 4s }
invariants:
  - { name: enough-nodes-up, max_down: 1, every: 1s }
timeline:
  - { at: 10s, fault: crash, node: n5 }
  - { at: 40s, fault: partition, between: [n1, n2], for: 8s }
expect:
  - violated: enough-nodes-up
