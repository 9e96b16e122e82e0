extends: _base.yaml
description: Move the clients out of a datacenter, repair, stop replicating to it, and decommission its nodes.
tags: [shrink, datacenter]
ring: { datacenters: { dc2: { nodes: 2, num_tokens: 4 } } }
keyspaces:
  shop: { replication: { dc2: 2 } }
  archive: { replication: { dc2: 2 } }
workload: { dc: dc2 }
timeline:
  - { at: 10s, do: move-clients, dc: dc1 }
  - { after: previous, do: repair, node: dc2 }
  - { after: previous, do: alter, node: n1, dc: dc2, replication_factor: 0 }
  - { after: previous, do: decommission, node: dc2 }
expect:
  - { node: dc2, state: LEFT }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
