# A coordinator is killed while its hints are in the memtable, and wait for the commit log. The check must not count
# them as stored.
ringsim: 1
profile: "5.0"
seed: 2
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 5, row: 20B } } }
model: { commitlog_sync: group(500ms) }
workload: { clients: 4, rate: 10/s, mix: { writes: 100% }, keys: { count: 50 }, value: 10B, for: 4s }
timeline:
  - { at: 0s, fault: loss, message: MUTATION, to: n3, for: 5s }
  - { at: 4s, fault: kill, node: [n1, n2], restart_after: 1s }
