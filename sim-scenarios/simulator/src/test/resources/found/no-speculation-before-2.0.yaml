# Seed 23 of chaos: a check expected a read to speculate, because the CQL table has the option. Cassandra 0.6 never does.
ringsim: 1
profile: "0.6"
seed: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 8, row: 100B } } }
model: { read_request_timeout: 1s, write_request_timeout: 200ms, read_repair_chance: 0 }
workload: { clients: 3, rate: 10/s, mix: { statements: 100% }, consistency: QUORUM, for: 8s }
timeline:
  - { at: 3s, fault: crash, node: n3, restart_after: 2s }
