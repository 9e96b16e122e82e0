# A bootstrap survives a corrupt file and a partition, fails when a source crashes, and is repeated.
# Cassandra 2.1 retries a corrupt file, but saves no progress, so the second attempt streams all ranges again.
ringsim: 1
name: bootstrap-under-faults
description: A file arrives corrupt, a partition stalls a stream for 25s, and a source crashes. The resumed bootstrap completes.
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 16, tokens: even }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { data_per_node: 30GiB, sstables: 12 }
model:
  stream_throughput_outbound: 24MiB/s
  network: { latency: lognormal(p50=300us, p99=4ms), bandwidth: 10Gbit/s }
timeline:
  - { at: 5s, fault: corrupt-file, node: n1 }
  - { at: 10s, do: bootstrap, node: n7, dc: dc1, rack: r1 }
  - { when: "n7 has received 5%", fault: partition, between: [n1, n7], for: 25s }
  - { when: "n7 has received 20%", fault: crash, node: n4, restart_after: 5m }
  - { at: 2h, do: resume, node: n7 }
expect:
  - { operation: bootstrap n7, outcome: failed }
  - { operation: resume n7, outcome: completed }
  - { node: n7, state: NORMAL }
  - { retries: { min: 1 } }
  - { replicas_agree: true }
  - { views_agree: true }
limits: { virtual: 24h, events: 50M }
