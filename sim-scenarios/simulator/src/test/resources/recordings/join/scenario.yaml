ringsim: 1
description: A fifth node joins.
profile: "5.0"
ring: { datacenters: { datacenter1: { nodes: 4 } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 3 }
    tables: { orders: { data_per_node: 60MiB, sstables: 1 } }
model: { ring_delay: 10s, stream_throughput_outbound: 4Mbit/s }
timeline: [{ at: 10s, do: bootstrap, node: n5 }]
