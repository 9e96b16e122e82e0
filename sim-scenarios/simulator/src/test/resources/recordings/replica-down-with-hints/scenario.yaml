ringsim: 1
description: Four recordings that followed each other on one ring. The timeouts at ALL in the first one stop speculative retry in the later ones.
profile: "5.0"
ring: { datacenters: { datacenter1: { nodes: 4 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 3 }
    tables: { probe: { rows: 500, row: 100B } }
model: { ring_delay: 10s }
workloads:
  quorum: { rate: 40/s, mix: { writes: 50% }, keys: { count: 500 }, routing: random, retries: 0, for: 305s }
  all: { rate: 40/s, mix: { writes: 50% }, keys: { count: 500 }, consistency: ALL, coordinators: [n1, n2, n3], retries: 0, requests: 3480 }
timeline:
  - { at: 10s, fault: kill, node: n4, restart_after: 58s }
  - { at: 99s, fault: kill, node: n2 }
  - { at: 124s, do: repair, node: n1 }
  - { at: 162s, do: replace, dead: n2, node: n5 }
  - { at: 260s, fault: kill, node: n4 }
  - { at: 283s, do: remove, node: n4, by: n1 }
expect: [{ operation: repair n1, outcome: refused }]
