ringsim: 1
description: One replica is frozen for 40 s, and reads do not speculate.
profile: "5.0"
seed: 1 # with some seeds, a coordinator happens to avoid n3 when it freezes, and has its first timeout later
ring: { datacenters: { datacenter1: { nodes: { n1: {}, n3: {}, n4: {}, n5: {} } } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 3 }
    tables: { probe: { rows: 500, row: 100B } }
model: { ring_delay: 10s, speculative_retry: NONE }
workload: { rate: 40/s, mix: { writes: 50% }, keys: { count: 500 }, coordinators: [n1, n4, n5], retries: 0, for: 80s }
timeline: [{ at: 25s, fault: pause, node: n3, for: 40s }]
