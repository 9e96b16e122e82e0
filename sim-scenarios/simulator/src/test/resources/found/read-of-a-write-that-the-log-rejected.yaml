# The commit log of n1 has no space for a write. No read may find that write on n1, because a kill loses it, and a later
# read from n1 and n3 would go back in time.
ringsim: 1
profile: "5.0"
seed: 4
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 5, row: 20B } } }
workload: { clients: 4, rate: 20/s, mix: { writes: 30% }, keys: { count: 5 }, value: 2KiB, for: 8s }
timeline:
  - { at: 1s, fault: partition, between: [[n1, n2], [n3]], for: 3s }
  - { at: 1s, fault: disk-full, node: n1, for: 3s }
  - { at: 3.9s, fault: kill, node: n1, restart_after: 200ms }
  - { at: 3.9s, fault: kill, node: n2, restart_after: 20s }
model: { gossip_settle_wait: 0s }
