# Will removing three of twelve nodes fill a disk, or overload a node?
ringsim: 1
profile: "5.0"
ring:
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 12, num_tokens: 4 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { data_per_node: 45GiB, reads: 20k/s, writes: 2k/s, row: 1KiB }
model:
  disk: { capacity: 100GiB, read: 400MiB/s, write: 300MiB/s, iops: 50k, read_size: 16KiB }
  stream_throughput_outbound: 200MiB/s
timeline:
  - { at: 1m, do: decommission, node: dc1, count: 3 }
expect:
  - { metric: disk_used.peak, max: 90% }
  - { metric: disk_busy.peak, max: 70% }
