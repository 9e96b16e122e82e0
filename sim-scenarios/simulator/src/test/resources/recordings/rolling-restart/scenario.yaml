ringsim: 1
description: Three nodes are drained and restarted in turn.
profile: "5.0"
ring: { datacenters: { datacenter1: { nodes: 4 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 3 }
    tables: { probe: { rows: 500, row: 100B } }
model: { ring_delay: 10s }
workload: { rate: 40/s, mix: { writes: 50% }, keys: { count: 500 }, coordinators: [n1], retries: 0, for: 90s }
timeline: [{ at: 10s, do: rolling-restart, node: [n2, n3, n4], down: 20s }]
