ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 4, num_tokens: 4 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables: { orders: { rows: 10, row: 100B }, customers: { rows: 10, row: 100B } }
model: { commitlog_sync: periodic(5s) }
workload:
  table: shop.customers
  clients: 10
  rate: 200/s
  mix: { writes: 40%, reads: 50%, deletes: 10% }
  keys: { count: 20, spread: on-tokens }
  consistency: { write: [QUORUM, ALL], read: QUORUM }
  timeout: 8s
  routing: token
  coordinators: [n1, n2, n4]
  retries: 2
  application_retries: 1
  equal_timestamps: 5%
  value: 1KiB
  for: 2m
  requests: 10k
expect:
  - { acknowledged_writes_lost: 0 }
