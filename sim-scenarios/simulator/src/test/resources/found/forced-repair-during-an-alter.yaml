# A pending replica has rows that a forced repair of the sole replica gives up. The final repairs must spread them.
ringsim: 1
name: forced-repair-during-an-alter
profile: ringsim
seed: 1
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables: { orders: { rows: 40, row: 50B } }
model: { ring_delay: 2s }
timeline:
  - { at: 0s, fault: bit-rot, node: n3, files: 100 }
  - { at: 1s, do: alter, node: n1, keyspace: shop, replication_factor: 2, retry: 9s }
  - { at: 5s, fault: bit-rot, node: n2, files: 100 }
  - { at: 6s, do: decommission, node: n2, retry: 9s }
expect:
  - { documented_data_loss: true }
limits: { virtual: 1h }
