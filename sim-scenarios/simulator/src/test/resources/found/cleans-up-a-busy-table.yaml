# The compactions of this table overlap. If new ones could start while the cleanup waits for its SSTables, it would never begin.
ringsim: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { rows: 60, row: 100B } } }
model: { compaction_throughput: 1KiB/s, storage: { memtable: 16KiB, min_threshold: 2 } }
workload: { rate: 4/s, mix: { writes: 100% }, keys: { count: 60 }, value: 1KiB, for: 3m }
timeline:
  - { at: 20s, do: cleanup, node: n1 }
expect:
  - { operation: cleanup n1, outcome: completed, within: 2m30s }
