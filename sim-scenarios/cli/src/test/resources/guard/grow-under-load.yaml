# Days under gossip, with background traffic, clients and cleanups.
ringsim: 1
description: Grow from 9 to 12 nodes in three zones under load, within the SLO.
profile: "5.0"
ring:
  datacenters:
    us-east: { racks: [1a, 1b, 1c], nodes: 9, num_tokens: 16 }
keyspaces:
  app:
    replication: { class: NetworkTopologyStrategy, us-east: 3 }
    tables:
      events: { data_per_node: 1.5TiB, reads: 2000/s, writes: 1000/s }
      probe: { rows: 200, row: 1KiB }
model:
  disk: { capacity: 4TiB }
workload: { rate: 1/s, mix: { writes: 33% }, consistency: LOCAL_QUORUM }
timeline:
  - { at: 5m, do: bootstrap, count: 3 }
  - { after: previous, do: cleanup, node: all }
expect:
  - { node: all, state: NORMAL, within: 48h }
  - { p99: 25ms }
  - { error_rate: 0.1% }
