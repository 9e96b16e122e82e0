extends: _base.yaml
description: Raise the replication factor from 2 to 3. In a Cassandra profile, the new replicas are empty until the repair.
tags: [replication]
keyspaces:
  shop: { replication: { dc1: 2 } }
  archive: { replication: { dc1: 2 } }
timeline:
  - { at: 10s, do: alter, node: n1, dc: dc1, replication_factor: 3 }
  - { after: previous, do: repair, node: all, primary_range: true }
expect:
  - { replicas_agree: true }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
