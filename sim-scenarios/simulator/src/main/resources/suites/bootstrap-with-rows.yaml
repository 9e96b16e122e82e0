# A bootstrap with real rows, which are written to SSTables, streamed, and read back from every replica.
ringsim: 1
name: bootstrap-with-rows
description: A seventh node joins a ring of six with 2,000 rows and RF 3, and crashes once during the bootstrap.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 16 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { rows: 2000, row: 1KiB }
model:
  stream_throughput_outbound: 200KiB/s
  network: { latency: lognormal(p50=300us, p99=4ms), bandwidth: 1Gbit/s }
timeline:
  - { at: 10s, do: bootstrap, node: n7, dc: dc1, rack: r1 }
  - { when: "n7 has received 30%", fault: crash, node: n7, restart_after: 40s }
  # In a Cassandra profile, the restarted node has joined by itself, and this step has the outcome of that attempt.
  - { at: 5m, do: resume, node: n7 }
expect:
  - { operation: bootstrap n7, outcome: failed }
  - { operation: resume n7, outcome: completed, within: 10m }
  - { node: n7, state: NORMAL }
  - { replicas_agree: true }
  - { views_agree: true }
limits: { virtual: 24h, events: 50M }
