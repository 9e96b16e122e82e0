# Another program fills every disk, and one host restarts on its full disk. Then the space is freed.
ringsim: 1
name: drop-on-full-disks
description: "TRUNCATE and DROP TABLE succeed while all disks are full."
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
  - { at: 40s, fault: disk-full, node: [n1, n2, n3, n4, n5, n6], for: 60s }
  - { at: 42s, fault: kill, node: n5, restart_after: 2s }
  - { at: 80s, do: truncate, table: t, node: n5 }
  - { at: 90s, do: drop, table: t, node: n1 }
  - { at: 105s, do: create, table: u, node: n3 }
  - { at: 107s, do: write, table: u, node: n5, rows: 10 }
expect:
  - { failed_requests: 0, workload: timeline }
