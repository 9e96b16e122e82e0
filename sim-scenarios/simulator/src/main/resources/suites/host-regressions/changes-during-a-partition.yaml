# Akka's leader admits and removes no member while another is unreachable, here n4.
ringsim: 1
name: changes-during-a-partition
description: Hosts restart, stop and are replaced while another is cut off. That host is removed, and learns so afterwards.
membership: akka-cluster
ring:
  founding: true
  datacenters: { dc1: { nodes: 5, racks: [r1, r2, r3, r4, r5], num_tokens: 4 } }
keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
model: { token_allocator: random, ring_delay: 2s }
timeline:
  - { at: 15s, do: create, table: t, node: n1, retry: 2s }
  - { at: 20s, fault: partition, between: [n4, all], for: 2m30s }
  - { at: 30s, fault: kill, node: n1, restart_after: 2s }
  - { at: 50s, do: stop, node: n2, restart_after: 2s }
  - { at: 1m10s, do: remove, node: n4, retry: 5s }
  - { at: 1m30s, fault: lose-disk, node: n3 }
  - { at: 1m40s, do: replace, dead: n3, retry: 5s }
  - { at: 2m30s, do: write, table: t, node: n3, rows: 10 }
expect: [{ failed_requests: 0, workload: timeline }]
