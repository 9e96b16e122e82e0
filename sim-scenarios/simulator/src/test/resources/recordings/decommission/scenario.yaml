ringsim: 1
description: One of five nodes leaves.
profile: "5.0"
ring: { datacenters: { datacenter1: { nodes: { n1: {}, n2: {}, n3: {}, n4: {}, n5: {} } } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 3 }
    tables: { orders: { data_per_node: 48MiB, sstables: 1 } }
model: { ring_delay: 10s, stream_throughput_outbound: 16Mbit/s }
timeline: [{ at: 10s, do: decommission, node: n2 }]
