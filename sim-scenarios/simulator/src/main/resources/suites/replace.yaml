# A new node replaces a dead one. Another node loses its disk and replaces itself.
ringsim: 1
name: replace
description: Two of six nodes (16 vnodes, RF 3) die. n7 replaces n3, and n5 replaces itself.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 16 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { data_per_node: 20GiB, sstables: 16 }
model:
  stream_throughput_outbound: 24MiB/s
  network: { latency: lognormal(p50=300us, p99=4ms), bandwidth: 10Gbit/s }
timeline:
  - { at: 10s, fault: crash, node: n3 }
  - { at: 1m, do: replace, node: n7, dead: n3 }
  - { when: "n7 is NORMAL", fault: crash, node: n5 }
  - { at: 1h, do: replace, dead: n5 }
expect:
  - { operation: replace n7, outcome: completed, within: 30m }
  - { operation: replace n5, outcome: completed, within: 30m }
  - { node: n7, state: NORMAL }
  - { node: n5, state: NORMAL }
  - { replicas_agree: true }
  - { views_agree: true }
limits: { virtual: 24h, events: 50M }
