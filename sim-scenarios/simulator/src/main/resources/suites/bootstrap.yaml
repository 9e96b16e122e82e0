# Six nodes grow to seven. The run shows which data a bootstrap streams, from which nodes, and how long it takes.
ringsim: 1
name: bootstrap
description: A seventh node joins a ring of six with 16 vnodes each and RF 3.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 16 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { data_per_node: 60GiB, sstables: 16 }
      customers: { data_per_node: 4GiB, sstables: 4 }
model:
  stream_throughput_outbound: 24MiB/s
  network: { latency: lognormal(p50=300us, p99=4ms), bandwidth: 10Gbit/s }
timeline:
  - { at: 10s, do: bootstrap, node: n7, dc: dc1, rack: r1 }
expect:
  - { operation: bootstrap n7, outcome: completed, within: 2h }
  - { node: n7, state: NORMAL }
  - { retries: { max: 0 } }
  - { replicas_agree: true }
  - { views_agree: true }
limits: { virtual: 24h, events: 50M }
