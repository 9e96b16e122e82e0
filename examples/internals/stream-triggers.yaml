# One small ring goes through every operation that streams data.
ringsim: 1
profile: "2.1"
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1, tokens: even } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables: { orders: { rows: 40, row: 20B } }
model: { ring_delay: 5s, max_hint_window: 0s }
timeline:
  # n2 misses a write, so that the repair finds a difference.
  - { at: 1s, fault: crash, node: n2, restart_after: 25s }
  - { at: 22s, do: write, node: n1, key: k1, value: v1, consistency: ONE }
  - { at: 40s, do: repair, node: n2 }
  - { after: previous, wait: 5s, do: bootstrap, node: n5, tokens: "1000000000000000000" }
  - { after: previous, wait: 5s, do: move, node: n5, token: "2000000000000000000" }
  - { after: previous, wait: 5s, do: rebuild, node: n1 }
  - { after: previous, wait: 5s, do: decommission, node: n5 }
  - { after: previous, wait: 5s, fault: crash, node: n3 }
  - { after: previous, wait: 30s, do: replace, node: n6, dead: n3 }
  - { after: previous, wait: 5s, fault: crash, node: n4 }
  - { after: previous, wait: 30s, do: remove, node: n4, by: n1 }
