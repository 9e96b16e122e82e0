# All nodes crash after gossip has removed n4, but before the metadata log has dropped its vote. Gossip no longer has n4
# after the restart, and its vote must still go.
ringsim: 1
profile: "5.0"
seed: 1
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 5, row: 20B } } }
timeline:
  - { at: 1s, fault: crash, node: n4 }
  - { at: 2s, do: assassinate, node: n4, retry: 30s }
  - { at: 11.9s, fault: kill, node: [n1, n2, n3], restart_after: 1s }
model: { ring_delay: 8s, gossip_settle_wait: 0s }
