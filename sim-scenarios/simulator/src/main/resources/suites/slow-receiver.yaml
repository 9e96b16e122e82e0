# The receiver's disk is ten times slower than the sender's throttle, so only backpressure holds the sender back.
ringsim: 1
name: slow-receiver
description: A node joins with a slow disk, and its source waits for credit.
ring:
  datacenters:
    dc1: { nodes: 1, num_tokens: 1, tokens: [0] }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables:
      orders: { data_per_node: 4GiB, sstables: 1 }
model:
  stream_throughput_outbound: 100MiB/s
  disk: { write: 10MiB/s }
timeline:
  - { at: 1s, do: bootstrap, node: n2, tokens: [9223372036854775807] }
expect:
  - { metric: credit_wait, min: 2m }
