# Every key there is.
ringsim: 1
name: everything
description: "Every key there is: in one file."
profile: 4.1
membership: gossip
seed: -7
ring:
  partitioner: org.apache.cassandra.dht.Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 4 }
    dc2:
      racks: [ra]
      num_tokens: 2
      nodes:
        edge-1: { rack: ra, tokens: [-100, 100] }
        edge-2: { num_tokens: 3 }
        edge-3:
    dc3: { nodes: 2, num_tokens: 1, tokens: [-5, 5] }
    dc4: { nodes: 2, tokens: [[-50, -40], [50, 60, 70]] }
    dc5: { nodes: 3, num_tokens: 2, tokens: even }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 2 }
    tables:
      orders: { data_per_node: 420GiB, sstables: 60 }
      log: { data_per_node: { others: 1GiB, edge-1: 0B, n2: 1.5TB } }
  everywhere:
    replication: { class: NetworkTopologyStrategy, replication_factor: 2, dc1: 1 }
  plain:
    replication: { class: org.apache.cassandra.locator.SimpleStrategy, replication_factor: 2 }
model:
  stream_throughput_outbound: 24MiB/s
  inter_dc_stream_throughput_outbound: unlimited
  ring_delay: 10s
  gossip_interval: 500ms
  phi_convict_threshold: 12
  max_streaming_retries: 0
  streaming_socket_timeout: 1h
  consistent_range_movement: false
  network:
    latency: uniform(min=100us, max=1ms)
    inter_dc_latency: 40ms
    bandwidth: 1Gbit/s
    loss: 0.01%
  disk: { read: 500MiB/s, write: 250MiB/s, capacity: 4TiB }
timeline:
  - { at: 0s, do: bootstrap, node: x7, dc: dc1 }
  - { at: 1s, do: bootstrap, node: x8, dc: dc2, rack: ra, tokens: [7, 8] }
  - { at: 1s, do: bootstrap, node: x9, dc: dc3, num_tokens: 3 }
  - { when: x7 streams, fault: crash, node: n3, restart_after: 5m }
  - { when: "x7 streams", fault: crash, node: n4 }
  - { at: 1h, do: start, node: n4 }
  - { when: "x7 has received 30%", fault: partition, between: [[n1, n2], [n3], n5], for: 1m30s }
  - { at: 1h, fault: partition, between: [[n1, n2], n3], one_way: true }
  - { at: 2h, fault: hold, between: [n1, n2], for: 1s }
  - { at: 2h, fault: loss, rate: 0.5 }
  - { at: 2h, fault: loss, rate: 5%, between: [n1, x7], for: 10s }
  - { at: 3h, fault: heal }
  - { at: 3h, fault: corrupt-file, node: n1, files: 2 }
  - { at: 3h, fault: corrupt-file, node: n2 }
  - { at: 3h, fault: slow-disk, node: n1, factor: 10, for: 1h }
  - { at: 3h, fault: slow-disk, node: n2, rate: 5MiB/s }
  - { at: 3h, fault: slow-disk, node: n2, read: 5MiB/s }
  - { at: 3h, fault: disk-full, node: x7, for: 1m }
  - { at: 3h, do: replace, node: x10, dead: n4 }
  - { at: 3h, do: replace, dead: n3 }
  - { at: 4h, do: resume, node: x10 }
  - { at: 4h, do: resume, node: x7 }
  - { at: 4h, do: resume, node: x8 }
  - { when: "x7 is NORMAL", do: decommission, node: x7, force: true }
  - { when: "x7 is LEFT", do: decommission, node: n1 }
  - { at: 5h, do: remove, node: n4, by: n2 }
  - { at: 5h, do: remove, node: n3 }
  - { when: "n4 is LEFT", do: remove, node: n5 }
expect:
  - { node: x7, state: LEFT, within: 9h }
  - { operation: bootstrap x7, outcome: completed, within: 2h }
  - { operation: replace x10, outcome: failed }
  - { operation: decommission n1, outcome: refused }
  - { operation: remove n4, outcome: completed }
  - { replicas_agree: true }
  - { views_agree: true, within: 1h }
  - { bytes_out: n2, max: 500GiB }
  - { bytes_in: x7, min: 1GiB, max: 1TiB }
  - { retries: { min: 1, max: 3 } }
  - { skew: shop, max: 1.5 }
limits: { virtual: 7d, events: 2G }
