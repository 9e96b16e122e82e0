# A repeated decommission skips a range whose only replica is the leaving node (CASSANDRA-16290). The check must not
# demand that a repair brings back the writes between the two attempts.
ringsim: 1
profile: "5.0"
seed: 1
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { orders: { rows: 40, row: 20B } } }
model: { gossip_settle_wait: 0s, ring_delay: 8s }
workload: { clients: 1, rate: 5/s, mix: { writes: 100% }, keys: { count: 20 }, value: 10B, for: 35s }
timeline:
  - { at: 1s, do: decommission, node: n1 }
  - { at: 8s, fault: kill, node: n3, restart_after: 3s }
  - { at: 15s, fault: kill, node: n1, restart_after: 1s }
  - { at: 36s, do: decommission, node: n1 }
  - { at: 1m, do: repair, node: n4 }
expect:
  - { operation: decommission n1, outcome: failed }
  - { documented_data_loss: true }
