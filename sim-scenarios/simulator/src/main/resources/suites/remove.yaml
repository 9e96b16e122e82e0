# One of seven nodes dies permanently. Another node removes it, and the remaining replicas stream its ranges.
# In a Cassandra profile the node rejoins, and the run fails: see cassandra-pitfalls/returning-node-5.0.
ringsim: 1
name: remove
description: A dead node is removed from a ring of seven with 16 vnodes each and RF 3. It cannot rejoin when it restarts.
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
  - { at: 10s, fault: crash, node: n2 }
  - { at: 1m, do: remove, node: n2, by: n5 }
  - { at: 2m, do: remove, node: n3 }
  - { when: "n2 is LEFT", do: start, node: n2 }
expect:
  - { operation: remove n2, outcome: completed, within: 2h }
  - { operation: remove n3, outcome: refused }
  - { node: n2, state: LEFT }
  - { replicas_agree: true }
  - { views_agree: true }
limits: { virtual: 24h, events: 50M }
