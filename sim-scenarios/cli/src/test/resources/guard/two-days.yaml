# Two days under gossip, in which nine streams are all that happens.
ringsim: 1
profile: "5.0"
ring: { datacenters: { dc1: { racks: [a, b, c], nodes: 12, num_tokens: 16 } } }
keyspaces:
  app:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { events: { data_per_node: 1400GiB } }
timeline:
  - { at: 1m, do: decommission, count: 3 }
