ringsim: 1
description: A decommission fails while another node is down, and is repeated.
profile: "5.0"
ring: { datacenters: { datacenter1: { nodes: { n1: {}, n3: {}, n4: {}, n5: {} } } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 3 }
    tables: { orders: { data_per_node: 60MiB, sstables: 1 } }
model: { ring_delay: 10s, stream_throughput_outbound: 16Mbit/s }
timeline:
  - { at: 10s, fault: kill, node: n4 }
  - { at: 35s, do: decommission, node: n5 }
  - { after: previous, wait: 3s, do: start, node: n4 }
  - { after: previous, wait: 15s, do: resume, node: n5 }
expect: [{ operation: decommission n5, outcome: failed }, { operation: resume n5, outcome: completed }]
