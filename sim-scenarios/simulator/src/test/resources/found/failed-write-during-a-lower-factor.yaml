# A write at ONE fails, because it does not reach the replica that stays. A read at ONE finds it on a replica that then
# loses the key, so a later read at ALL may miss it.
ringsim: 1
seed: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 20, row: 20B } } }
model: { max_hint_window: 0s, ring_delay: 5s }
workload: { clients: 10, rate: 5/s, keys: { count: 30 }, for: 40s, consistency: ONE, coordinators: [n3] }
timeline:
  - { at: 0s, fault: loss, message: MUTATION, from: n3, for: 40s }
  - { at: 0s, fault: delay, message: CHUNK, latency: 10s, for: 20s }
  - { at: 5s, do: alter, node: n1, replication_factor: 1 }
