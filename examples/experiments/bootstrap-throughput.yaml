# How do bootstrap time and client p99 change with stream throughput and token count?
#   ./ringsim run examples/experiments/bootstrap-throughput.yaml
ringsim: 1
name: bootstrap-throughput
profile: "4.1"
ring:
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 12, num_tokens: 16 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { data_per_node: 500GiB, reads: 20k/s, writes: 5k/s, row: 1KiB }
      probe: { rows: 20, row: 1KiB }
model:
  token_allocator: random
  cpu: { per_rewritten_mib: 500us } # leaves out the receiver's CPU, which by default limits each sender to 40MiB/s
  disk: { read: 250MiB/s, write: 250MiB/s, iops: 16k } # a cloud volume
  network: { latency: "lognormal(p50=150us, p99=500us)" }
# Declared traffic has no latency. These few real requests queue behind it, and measure the p99.
workload: { rate: 2/s, consistency: LOCAL_QUORUM, mix: { writes: 20%, deletes: 0% } }
timeline:
  - { name: join, at: 10m, do: bootstrap, node: n13 }
vary:
  model.stream_throughput_outbound: [25MiB/s, 50MiB/s, 100MiB/s, 200MiB/s]
  ring.datacenters.dc1.num_tokens: [16, 64, 256]
seeds: 1..3
