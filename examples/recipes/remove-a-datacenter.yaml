extends: _base.yaml
description: Repair, stop replicating to a datacenter, and decommission its nodes.
tags: [shrink, datacenter]
ring: { datacenters: { dc2: { nodes: 2, num_tokens: 4 } } }
keyspaces: { archive: { replication: { dc2: 2 } } }
timeline:
  - { at: 10s, do: repair, node: dc2 }
  - { after: previous, do: alter, node: n1, keyspace: archive, dc: dc2, replication_factor: 0 }
  - { after: previous, do: decommission, node: dc2 }
expect:
  - { node: dc2, state: LEFT }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
