ringsim: 1
description: One replica gets SIGTERM, and is started again.
profile: "5.0"
ring: { datacenters: { datacenter1: { nodes: 4 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 3 }
    tables: { probe: { rows: 500, row: 100B } }
model: { ring_delay: 10s }
workload: { rate: 40/s, mix: { writes: 50% }, keys: { count: 500 }, coordinators: [n1, n2, n4], retries: 0, for: 45s }
timeline: [{ at: 15s, do: restart, node: n3, down: 10s }]
