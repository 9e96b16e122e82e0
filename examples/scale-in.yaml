# Will removing three of twelve nodes fill a disk, or break the latency SLO?
ringsim: 1
ring:
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 12, num_tokens: 4 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { data_per_node: 45GiB, reads: 20k/s, writes: 2k/s, row: 1KiB }
      probe: { rows: 100, row: 1KiB } # the workload's requests measure the latency
model:
  disk: { capacity: 100GiB }
  stream_throughput_outbound: 200MiB/s
workload: { rate: 0.5/s }
timeline:
  - { at: 1m, do: decommission, node: dc1, count: 3 }
expect:
  - { metric: disk_used.peak, max: 90% }
  - { metric: clients.p99, max: 10ms }
