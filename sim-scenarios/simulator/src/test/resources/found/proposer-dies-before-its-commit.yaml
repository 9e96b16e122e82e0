# One survivor has accepted the proposal of a dead voter. It must decide it, although removals keep asking for a confirmation.
ringsim: 1
name: proposer-dies-before-its-commit
profile: ringsim
seed: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables: { orders: { rows: 8, row: 100B } }
model: { ring_delay: 2s }
timeline:
  - { at: 0s, fault: loss, message: METADATA_PROPOSE, from: n3, to: n2, for: 2s }
  - { at: 0s, fault: loss, message: METADATA_ACCEPT, from: n1, to: n3, for: 2s }
  - { at: 1s, do: create, table: shop.stock, node: n3 }
  - { at: 1200ms, fault: crash, node: n3 }
  - { at: 1200ms, fault: loss, message: METADATA_PREPARE, from: n1, for: 20s }
  - { at: 1300ms, do: remove, node: n3, by: n1, retry: 1s }
expect:
  - { operation: remove n3, outcome: completed }
  - { metric: operations.duration, max: 35s } # the loss, one timeout, and the removal
limits: { virtual: 1h }
