ringsim: 1
description: A joining node is killed after its first completed session, and started again.
profile: "5.0"
ring: { datacenters: { datacenter1: { nodes: { n1: {}, n3: {}, n4: {}, n5: {} } } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, datacenter1: 3 }
    tables: { orders: { data_per_node: 60MiB, sstables: 1 } }
model: { ring_delay: 10s, stream_throughput_outbound: 3Mbit/s }
timeline:
  - { at: 10s, do: bootstrap, node: n6 }
  - { name: kill, when: "n6 has received 96%", fault: kill, node: n6 }
  - { with: kill, wait: 32s, do: start, node: n6 }
expect: [{ operation: bootstrap n6, outcome: failed }]
