ringsim: 1
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables:
      archive: { data_per_node: 200MiB }
      orders: { rows: 20, row: 100B }
workload:
  rate: 5/s
  mix: { writes: 40%, deletes: 20% }
  keys: { count: 20 }
  consistency: ALL
timeline:
  - { at: 10s, do: bootstrap, node: n5 }
  - { after: previous, do: decommission, node: n1 }
  - { after: previous, do: cleanup, node: all }
  - { after: previous, wait: 10s, fault: crash, node: n2, restart_after: 20s }
expect:
  - { node: n5, state: NORMAL, within: 10m }
  - { failed_requests: 0 }
