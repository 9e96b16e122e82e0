# n2 leaves a ring that has no data, so its session has nothing to request and nothing to send.
ringsim: 1
profile: "2.1"
ring: { datacenters: { dc1: { nodes: 2, num_tokens: 1, tokens: even } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: {} }
model: { ring_delay: 3s }
timeline:
  - { at: 1s, do: decommission, node: n2 }
