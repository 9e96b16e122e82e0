# All hosts are down, and the first seed returns with an empty disk. It waits, the hosts that have the data continue,
# and the seed rejoins by replacing its own nodes.
ringsim: 1
name: first-seed-loses-its-disk
description: A first seed with an empty disk founds no second ring.
membership: akka-cluster
ring:
  founding: true
  nodes_per_host: 2
  datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3], num_tokens: 4 } }
keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
model: { token_allocator: random, ring_delay: 10s }
timeline:
  - { at: 30s, do: create, table: t, node: n1 }
  - { at: 32s, do: write, table: t, node: n1, rows: 100 }
  - { at: 40s, fault: kill, node: [n3, n5] }
  - { at: 40s, fault: lose-disk, node: n1 }
  - { at: 45s, do: start, node: n1 }
  - { at: 1m15s, do: start, node: [n3, n5] }
  - { at: 2m, do: replace, dead: n1, retry: 5s }
  - { at: 2m, do: replace, dead: n2, retry: 5s }
