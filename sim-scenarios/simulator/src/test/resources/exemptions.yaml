# For each rule of profile ringsim, a scenario that needs it. ExemptionsAgainstCassandraTest adds the ring and its table.
# Each entry is "NODES REPLICAS", followed by the other keys of the scenario.
unsynced-write: |
  1 1
  model: { commitlog_sync: periodic(10s) }
  workload: { mix: { writes: 100% }, rate: 5/s, for: 4s, requests: 20 }
  timeline: [{ at: 5s, fault: crash, node: n1, restart_after: 1s }]
lost-disk: |
  3 2
  workload: { mix: { writes: 100% }, requests: 30, consistency: { write: ONE, read: ALL }, coordinators: [n3] }
  timeline:
    - { at: 0s, fault: loss, message: MUTATION, from: n3, for: 11s }
    - { at: 10s, fault: lose-disk, node: n3 }
    - { at: 40s, do: replace, dead: n3 }
bit-rot: |
  3 3
  timeline: [{ at: 1s, fault: bit-rot, node: n2, files: 1 }]
former-replica: |
  3 2
  model: { max_hint_window: 0s }
  workload: { mix: { writes: 100% }, requests: 30, consistency: { write: ONE, read: ALL }, coordinators: [n3] }
  timeline:
    - { at: 0s, fault: loss, message: MUTATION, from: n3, for: 11s }
    - { at: 12s, do: bootstrap, node: n4, auto_bootstrap: false }
    - { after: previous, do: cleanup, node: n3 }
    - { after: previous, do: decommission, node: n4 }
  expect: [{ documented_data_loss: true }, { violated: every replica holds its ranges }]
dead-replica: |
  3 2
  workload: { mix: { writes: 100% }, requests: 30, consistency: { write: ONE, read: ALL }, coordinators: [n3] }
  timeline:
    - { at: 0s, fault: loss, message: MUTATION, from: n3, for: 11s }
    - { at: 10s, fault: kill, node: n3 }
    - { at: 40s, do: remove, node: n3 }
    - { after: previous, do: repair, node: [n1, n2] }
failed-write: |
  3 3
  workload: { clients: 30, rate: 20/s, mix: { writes: 20% }, keys: { count: 100 }, for: 55s, retries: 0, routing: random, consistency: { write: ALL, read: [ALL, ONE] } }
  timeline:
    - { at: 0s, fault: delay, message: CHUNK, latency: 10s, for: 40s }
    - { at: 0s, fault: loss, message: MUTATION, to: n4, for: 55s }
    - { at: 0s, fault: loss, message: HINT, to: n4, for: 55s }
    - { at: 100ms, do: bootstrap, node: n4 }
reported-missing: |
  3 1
  timeline:
    - { at: 10s, fault: kill, node: n3 }
    - { at: 40s, do: remove, node: n3, retry: 10s }
not-streamed: |
  3 1
  workload: { mix: { writes: 100% }, requests: 30 }
  timeline: [{ at: 10s, do: bootstrap, node: n4, auto_bootstrap: false }]
altered-replication: |
  3 3
  model: { max_hint_window: 0s }
  workload: { clients: 10, rate: 5/s, keys: { count: 30 }, for: 40s, consistency: ONE, coordinators: [n3] }
  timeline:
    - { at: 0s, fault: loss, message: MUTATION, from: n3, for: 40s }
    - { at: 0s, fault: delay, message: CHUNK, latency: 10s, for: 20s }
    - { at: 5s, do: alter, node: n1, replication_factor: 1 }
inconsistent-movement: |
  3 3
  model: { consistent_range_movement: false, max_hint_window: 0s }
  workload: { clients: 20, rate: 8/s, keys: { count: 400 }, for: 80s, consistency: { write: ONE, read: ALL } }
  timeline:
    - { at: 0s, fault: loss, message: MUTATION, for: 40s }
    - { at: 20s, do: bootstrap, node: n4 }
restored-snapshot: |
  1 1
  timeline:
    - { at: 1s, do: create, table: items, node: n1 }
    - { at: 4s, do: write, table: items, node: n1, rows: 5 }
    - { at: 6s, do: snapshot, node: n1, tag: backup }
    - { at: 8s, do: truncate, table: items, node: n1 }
    - { at: 15s, do: load-snapshot, node: n1, tag: backup }
    - { at: 20s, do: read, table: items, node: n1 }
expected-loss: |
  1 1
  model: { commitlog_sync: periodic(10s) }
  workload: { mix: { writes: 100% }, rate: 5/s, for: 4s, requests: 20 }
  timeline: [{ at: 5s, fault: crash, node: n1, restart_after: 1s }]
hints-disabled: |
  3 3
  workload: { mix: { writes: 100% }, rate: 2/s, requests: 20, coordinators: [n1] }
  timeline:
    - { at: 0s, do: set, max_hint_window: 0s }
    - { at: 0s, fault: loss, message: MUTATION, to: n3, for: 20s }
lost-hint: |
  3 3
  workload: { mix: { writes: 100% }, rate: 10/s, requests: 10, coordinators: [n1] }
  timeline:
    - { at: 0s, fault: loss, message: MUTATION, to: n3, for: 5s }
    - { at: 1500ms, fault: kill, node: n1, restart_after: 1s }
stranded-hint: |
  3 3
  workload: { mix: { writes: 100% }, rate: 10/s, requests: 10, coordinators: [n1] }
  timeline:
    - { at: 0s, fault: loss, message: MUTATION, to: n3, for: 20s }
    - { at: 15s, fault: kill, node: n1 }
loss-at-source: |
  4 3
  model: { commitlog_sync: periodic(10s) }
  workload: { mix: { writes: 100% }, rate: 10/s, requests: 30, consistency: ALL }
  timeline:
    - { at: 5s, fault: crash, node: n4, restart_after: 1s }
    - { at: 30s, do: decommission, node: n4 }
moved-during-repair: |
  4 3
  model: { max_hint_window: 0s }
  workload: { mix: { writes: 100% }, requests: 30 }
  timeline:
    - { at: 10s, do: repair, node: all }
    - { at: 20s, do: bootstrap, node: n5, auto_bootstrap: false }
  expect: [{ violated: every replica holds its ranges }]
unfinished-refill: |
  3 2
  timeline:
    - { at: 1s, do: bootstrap, node: n4, auto_bootstrap: false }
    - { at: 30s, fault: kill, node: n3, restart_after: 1m }
    - { at: 60s, do: repair, node: n4 }
  expect: [{ operation: repair n4, outcome: refused }]
lost-batchlog: |
  3 1
  model: { commitlog_sync: periodic(10s) }
  workload: { clients: 20, rate: 40/s, mix: { writes: 100%, batches: 100% }, keys: { count: 200 }, requests: 60, retries: 0, coordinators: [n1] }
  timeline:
    - { at: 0s, fault: loss, message: MUTATION, from: n1, for: 1s }
    - { at: 600ms, fault: kill, node: n1, restart_after: 1s }
    - { at: 600ms, fault: crash, node: [n2, n3], restart_after: 1s }
early-cleanup: |
  3 3
  workload: { mix: { writes: 100% }, requests: 50, consistency: ONE }
  timeline:
    - { at: 0s, fault: delay, message: MUTATION, latency: 50s, for: 10s }
    - { at: 10s, do: bootstrap, node: n4 }
    - { after: previous, do: cleanup, node: all }
    - { at: 70s, do: wait }
overload: |
  3 3
  model: { commitlog_sync: batch, disk: { write: 1KiB/s } }
  workload: { mix: { writes: 100% }, rate: 10/s, requests: 20, value: 1KiB }
paxos-contention: |
  3 3
  model: { network: { latency: 100ms } }
  workload: { clients: 10, rate: 10/s, mix: { adds: 100% }, for: 15s }
undetected-fault: |
  3 3
  workload: { mix: { reads: 100%, scans: 100% }, rate: 2/s, for: 5s, coordinators: [n1, n3] }
  timeline: [{ at: 1s, fault: pause, node: n2, for: 15s }]
false-conviction: |
  6 3
  model: { network: { loss: 55% } }
  workload: { rate: 1/s, for: 3m, consistency: ALL }
concurrent-schema-change: |
  3 1
  model: { commitlog_sync: batch }
  timeline:
    - { at: 10s, do: create, table: other.items, node: n1 }
    - { at: 20s, do: drop, table: other.items, node: n1 }
    - { at: 20s, do: write, table: other.items, node: n1, rows: 20 }
    - { at: 20s, do: write, table: other.items, node: n2, rows: 20 }
    - { at: 20s, do: write, table: other.items, node: n3, rows: 20 }
unreadable-key: |
  3 1
  workload: { mix: { writes: 100% }, requests: 30 }
  timeline: [{ at: 15s, fault: kill, node: n3 }]
stream-end-stopped: |
  4 3
  timeline:
    - { at: 1s, do: decommission, node: n3, retry: 30s }
    - { when: n3 streams, fault: kill, node: [n1, n2], restart_after: 1s }
fault-during-stream: |
  4 3
  timeline:
    - { at: 1s, do: decommission, node: n3, retry: 30s }
    - { when: n3 streams, fault: reset, node: n3 }
broken-connection: |
  3 3
  keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { data_per_node: 20MiB } } } }
  model: { stream_throughput_outbound: 2MiB/s, stream_entire_sstables: false, streaming_socket_timeout: 2500ms, phi_convict_threshold: 16 }
  timeline:
    - { at: 1s, do: rebuild, node: n3, retry: 4500ms }
    - { at: 2s, fault: partition, between: [[n3], [n1, n2]], for: 6600ms }
corrupt-transfer: |
  4 3
  timeline:
    - { at: 1s, do: rebuild, node: n3, retry: 30s }
    - { at: 1s, fault: corrupt-message, rate: 100%, for: 5s }
damaged-file-streamed: |
  4 3
  timeline:
    - { at: 1s, fault: bit-rot, node: n3, files: 4 }
    - { at: 2s, do: decommission, node: n3 }
  expect: [{ operation: decommission n3, outcome: failed }]
disk-too-small: |
  4 3
  keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 100MiB } } } }
  model: { disk: { capacity: 130MiB } }
  timeline: [{ at: 1s, do: decommission, node: n3 }]
  expect: [{ operation: decommission n3, outcome: failed }]
regained-range: |
  3 3
  keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { data_per_node: 200MiB, sstables: 40 } } } }
  model: { stream_throughput_outbound: 1MiB/s, stream_entire_sstables: false, storage: { gc_grace: 2s } }
  timeline:
    - { at: 1s, do: rebuild, node: n3, retry: 30s }
    - { at: 5s, do: bootstrap, node: n4, auto_bootstrap: false }
    - { after: previous, wait: 5s, do: decommission, node: n4, retry: 30s }
    - { after: previous, do: repair, node: [n1, n2, n3], retry: 30s }
aborted-replacement: |
  4 3
  keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { data_per_node: 200MiB } } } }
  model: { stream_throughput_outbound: 512KiB/s, stream_entire_sstables: false }
  timeline:
    - { at: 1s, fault: kill, node: n4 }
    - { at: 40s, do: replace, dead: n4, node: n5, retry: 30s }
    - { at: 130s, do: remove, node: n4, retry: 30s }
superseded-alter: |
  3 2
  keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 200MiB } } } }
  model: { stream_throughput_outbound: 1MiB/s, stream_entire_sstables: false }
  timeline:
    - { at: 1s, do: alter, node: n1, replication_factor: 3, retry: 30s }
    - { at: 10s, do: alter, node: n2, replication_factor: 2 }
yielded-repair: |
  3 3
  membership: akka-cluster
  ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } }, host_config: "ringsim.host.repair-interval = 40s" }
  model: { max_hint_window: 0s, stream_throughput_outbound: 1KiB/s, stream_entire_sstables: false }
  workload: { mix: { writes: 100% }, rate: 10/s, requests: 20, value: 2KiB, coordinators: [n1] }
  timeline:
    - { at: 0s, fault: loss, message: MUTATION, to: n3, for: 3s }
    - { when: n3 streams, wait: 1s, do: cleanup, node: all }
outdated-ring: |
  3 3
  keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { data_per_node: 200MiB } } } }
  model: { stream_throughput_outbound: 256KiB/s, stream_entire_sstables: false }
  timeline:
    - { at: 1s, do: bootstrap, node: n4, retry: 30s }
    - { at: 25s, fault: loss, message: CLUSTER_HEARTBEAT_RSP, from: n4, for: 2m }
    - { at: 25s, fault: loss, message: CLUSTER_HEARTBEAT, from: n4, for: 2m }
