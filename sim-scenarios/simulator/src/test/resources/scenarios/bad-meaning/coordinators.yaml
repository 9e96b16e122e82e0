ringsim: 1
ring: { datacenters: { dc1: { nodes: 2, num_tokens: 4 }, dc2: { nodes: 1, num_tokens: 4 } } }
keyspaces:
  shop: { replication: { class: NetworkTopologyStrategy, dc1: 2, dc2: 1 }, tables: { t: { rows: 10, row: 100B } } }
workloads:
  unknown: { coordinators: [n1, n9, n4] }
  twice: { coordinators: [n1, n1] }
  group: { coordinators: dc1 }
  remote: { dc: dc1, coordinators: [n1, n3] }
timeline:
  - { at: 1s, do: bootstrap, node: n4, dc: dc1 }
