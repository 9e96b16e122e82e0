ringsim: 1
description: Operations and schema changes on whole hosts, so that the checks that need a ring without faults run.
membership: akka-cluster
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 2 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      orders: { rows: 30, row: 50B }
      events: { data_per_node: 20MiB, sstables: 2 }
model: { ring_delay: 4s, commitlog_sync: batch }
workload: { clients: 4, rate: 40/s, mix: { writes: 50%, batches: 20%, adds: 100%, statements: 10% }, keys: { count: 4 }, for: 5s, requests: 200 }
timeline:
  - { at: 1s, do: create, table: t, node: n1 }
  - { after: previous, do: bootstrap, node: n5 }
  - { after: previous, wait: 5s, do: decommission, node: n1 }
  - { after: previous, wait: 5s, do: repair, node: n2 }
  - { after: previous, wait: 10s, do: cleanup, node: n3 }
  - { after: previous, do: snapshot, node: n2, tag: last }
