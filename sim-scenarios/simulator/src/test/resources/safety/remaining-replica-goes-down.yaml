# n3 is removed, and has no successor. n2 goes down before it has fetched the writes of n1, so the removal must not finish.
ringsim: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 }, dc2: { nodes: 2, num_tokens: 2 }, dc3: { nodes: 2, num_tokens: 2 } } }
keyspaces:
  shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { orders: { rows: 10, row: 100B } } }
model: { ring_delay: 5s }
timeline:
  - { at: 1s, fault: kill, node: n3 }
  - { at: 39s, fault: delay, message: CHUNK, from: n1, latency: 20s, for: 15s }
  - { at: 40s, name: first, do: remove, node: n3, by: n1 }
  - { at: 55s, fault: kill, node: n2 }
  - { after: first, do: start, node: n2 }
  - { after: previous, wait: 30s, name: second, do: remove, node: n3, by: n1 }
expect:
  - { operation: first, outcome: failed, cause: no_source }
  - { operation: second, outcome: completed }
