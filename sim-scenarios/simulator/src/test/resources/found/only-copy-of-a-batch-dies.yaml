# The response to a batch does not say which replica acknowledged which write. Only n2 has some of them, and the check must
# not demand those of a repair after its death.
ringsim: 1
profile: "ringsim"
membership: cluster
seed: 202701090144
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1:
      racks: [rack1, rack2, rack3]
      num_tokens: 4
      nodes: 4
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { rows: 1, row: 100B }
  archive:
    replication: { class: NetworkTopologyStrategy, dc1: 1 }
    tables: {}
model:
  inter_dc_stream_throughput_outbound: 4KiB/s
  stream_entire_sstables: false
  entire_sstable_stream_throughput_outbound: 24MiB/s
  entire_sstable_inter_dc_stream_throughput_outbound: 2KiB/s
  max_streaming_retries: 1
  stream_chunk_size: 512KiB
  stream_window: 32MiB
  streaming_socket_timeout: 15s
  stream_resume_timeout: 20s
  streaming_keep_alive_period: 1m
  ring_delay: 8s
  replace_delay: 10s
  read_request_timeout: 200ms
  range_request_timeout: 6s
  max_hint_window: 0s
  hinted_handoff_throttle: 2KiB/s
  dynamic_snitch: false
  dynamic_snitch_badness_threshold: 0
  dynamic_snitch_reset_interval: 5s
  scheduling: priorities
  shortcuts:
    bundle_files: false
    sample_requests: false
  storage:
    memtable: 16KiB
    commitlog_segment: 4KiB
    commitlog_append_delay: 1ms
    min_threshold: 3
workload:
  table: shop.orders
  clients: 2
  rate: ["hold(14/s, 6.112s)", "hold(1/s, 6.112s)"]
  mix: { writes: 0.5, deletes: 0.1, batches: 0.1, scans: 0.2, adds: 0.3, queues: 0.15, statements: 0.4 }
  keys: { count: 4, spread: on-tokens }
  consistency: { write: [ONE], read: [ALL] }
  timeout: 12s
  routing: random
  retries: 1
  application_retries: 1
  equal_timestamps: 0.01
  clock_skew: 0s
  value: 30B
  for: 6.112s
  arrivals: fixed
timeline:
  - { at: 688ms, fault: crash, node: n2 }
  - { at: 871ms, do: remove, node: n2, retry: 1s }
  - { when: "n2 reaches entry-learned after 216ms before 9.339s", fault: stuck-disk-crash, node: n3, after_changes: 2, for: 281ms }
  - { at: 245ms, fault: loss, message: MUTATION, next: 1, rate: 0.66, to: n1, for: 126ms }
expect:
  - { documented_data_loss: true }
limits: { virtual: 1h, events: 5000000, after: 1h }
