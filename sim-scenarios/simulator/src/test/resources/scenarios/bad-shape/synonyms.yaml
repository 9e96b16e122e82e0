# One error for each word of nodetool or cassandra.yaml, and none for the references to the steps that have them.
ringsim: 1
ring: { datacenters: { dc1: { nodes: 5, vnodes: 16 } } }
keyspaces: { app: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { size: 5 GB } } } }
model: { stream_throughput_outbound_megabits_per_sec: 200, max_hint_window_in_ms: 0, gc_grace_seconds: 60 }
timeline:
  - { at: 10s, do: add, node: n6 }
  - { at: 10s, do: bootstrap, nodes: 3 }
  - { when: "n6 has sent 50%", do: kill, node: n5 }
  - { after: previous, wait: 2min, do: removenode, node: n5 }
  - { time: 5m, do: cleanup, node: all }
  - { at: 5m, do: cleanup, nodes: all }
  - { at: 5m, fault: decom, node: n1 }
  - { at: 5m, do: setstreamthroughput }
expect:
  - { node: n6, state: UN }
  - { node: n5, state: REMOVED }
  - { operation: remove n5, outcome: success }
  - { data_loss: 0 }
