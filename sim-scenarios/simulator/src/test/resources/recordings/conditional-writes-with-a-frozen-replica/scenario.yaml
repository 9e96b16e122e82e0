ringsim: 1
description: One replica is frozen for 30 s under conditional writes. They all use one key here, so a low rate avoids contention.
profile: "5.0"
ring: { datacenters: { datacenter1: { nodes: 4 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 3 }
    tables: { probe: { rows: 500, row: 100B } }
model: { ring_delay: 10s }
workload: { rate: 4/s, mix: { writes: 50%, adds: 100% }, coordinators: [n1, n2, n4], retries: 0, for: 55s }
timeline: [{ at: 15s, fault: pause, node: n3, for: 30s }]
