# Six nodes grow to nine, one node at a time, and shrink to six again.
ringsim: 1
name: grow-and-shrink
description: Three nodes join a ring of six, and three leave it, with 16 vnodes each and RF 3.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 16 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { data_per_node: 20GiB, sstables: 12 }
model:
  stream_throughput_outbound: 24MiB/s
  network: { latency: lognormal(p50=300us, p99=4ms), bandwidth: 10Gbit/s }
timeline:
  - { at: 10s, do: bootstrap, node: n7, dc: dc1, rack: r1 }
  - { when: "n7 is NORMAL", do: bootstrap, node: n8, dc: dc1, rack: r2 }
  - { when: "n8 is NORMAL", do: bootstrap, node: n9, dc: dc1, rack: r3 }
  - { when: "n9 is NORMAL", do: decommission, node: n1 }
  - { when: "n1 is LEFT", do: decommission, node: n2 }
  - { when: "n2 is LEFT", do: decommission, node: n3 }
expect:
  - { operation: bootstrap n7, outcome: completed }
  - { operation: bootstrap n8, outcome: completed }
  - { operation: bootstrap n9, outcome: completed }
  - { operation: decommission n1, outcome: completed }
  - { operation: decommission n2, outcome: completed }
  - { operation: decommission n3, outcome: completed }
  - { replicas_agree: true }
  - { views_agree: true }
limits: { virtual: 3d, events: 100M }
