# A receiver records the incomplete ranges of a damaged source while the removal still runs, and then fails their reads.
ringsim: 1
name: reads-during-a-damaged-removal
profile: ringsim
seed: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables: { orders: { rows: 30, row: 100B }, stock: { rows: 100, row: 100B } }
model: { stream_throughput_outbound: 512B/s, ring_delay: 2s }
workload: { table: shop.orders, rate: 4/s, mix: { writes: 0, scans: 1 }, consistency: ONE, for: 1m }
timeline:
  - { at: 0s, fault: bit-rot, node: n1, files: 100 }
  - { at: 0s, fault: lose-disk, node: n2 }
  - { at: 10s, do: remove, node: n2, retry: 1s }
expect:
  - { operation: remove n2, outcome: incomplete }
  - { documented_data_loss: true }
