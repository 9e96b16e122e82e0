# Seven nodes shrink to six. The leaving node streams each of its ranges to the new replica.
ringsim: 1
name: decommission
description: A node leaves a ring of seven with 16 vnodes each and RF 3.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 7, num_tokens: 16 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { data_per_node: 30GiB, sstables: 16 }
model:
  stream_throughput_outbound: 24MiB/s
  network: { latency: lognormal(p50=300us, p99=4ms), bandwidth: 10Gbit/s }
timeline:
  - { at: 10s, do: decommission, node: n2 }
expect:
  - { operation: decommission n2, outcome: completed, within: 2h }
  - { node: n2, state: LEFT }
  - { bytes_out: n2, min: 25GiB }
  - { replicas_agree: true }
  - { views_agree: true }
limits: { virtual: 24h, events: 50M }
