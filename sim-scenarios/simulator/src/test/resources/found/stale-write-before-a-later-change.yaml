# A node without a bootstrap takes writes before it knows the key's replica. A later topology change must not end the
# rule stale-view for those writes.
ringsim: 1
profile: "5.0"
seed: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { orders: { rows: 5, row: 20B } } }
model: { gossip_settle_wait: 0s, ring_delay: 8s }
workload: { clients: 4, rate: 20/s, mix: { writes: 100% }, keys: { count: 20 }, value: 10B, routing: random, for: 4s }
timeline:
  - { at: 1s, do: bootstrap, node: n4, auto_bootstrap: false }
  - { at: 1.5s, fault: partition, between: [[n4], [n1, n2, n3]], for: 3s }
  - { at: 20s, do: bootstrap, node: n5 }
  - { at: 50s, do: repair, node: n1 }
expect:
  - { documented_data_loss: true }
