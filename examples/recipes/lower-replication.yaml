extends: _base.yaml
description: Repair, lower the replication factor from 3 to 2, and clean up.
tags: [replication]
timeline:
  - { at: 10s, do: repair, node: all, primary_range: true }
  - { after: previous, do: alter, node: n1, dc: dc1, replication_factor: 2 }
  - { after: previous, do: cleanup, node: all }
expect:
  - { replicas_agree: true }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
