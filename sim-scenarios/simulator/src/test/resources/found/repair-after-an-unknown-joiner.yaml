# n2 has not heard of n4, and writes only to the former replica. No repair can bring those writes to n4.
ringsim: 1
profile: "5.0"
seed: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { orders: { rows: 5, row: 20B } } }
model: { gossip_settle_wait: 0s, ring_delay: 4s }
workload: { clients: 3, rate: 10/s, mix: { writes: 100% }, keys: { count: 20 }, value: 10B, routing: random, for: 15s }
timeline:
  - { at: 1s, fault: loss, message: GOSSIP_DIGEST_SYN, to: n2, for: 15s }
  - { at: 1s, fault: loss, message: GOSSIP_DIGEST_ACK, to: n2, for: 15s }
  - { at: 1s, do: bootstrap, node: n4, tokens: [9223372036854775807] }
  - { at: 40s, do: repair, node: n4 }
expect:
  - { documented_data_loss: true }
