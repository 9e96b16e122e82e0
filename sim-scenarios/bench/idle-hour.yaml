# One token per node keeps the set-up short. With --set timeline.0.at=1s, the run measures everything but the idle hour.
ringsim: 1
name: idle-hour
description: A ring of 1,000 nodes does nothing for an hour.
ring:
  datacenters:
    dc1: { racks: [r1], nodes: 1000, num_tokens: 1 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { data_per_node: 60GiB, sstables: 4 }
timeline:
  - { at: 1h, do: wait }
