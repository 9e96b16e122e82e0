extends: _base.yaml
description: Decommission one node of each rack. The others only gain ranges, so they need a repair but no cleanup.
tags: [shrink]
timeline:
  - { at: 10s, do: decommission, node: dc1, count: 3 }
  - { after: previous, do: repair, node: all, primary_range: true }
expect:
  - { replicas_agree: true }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
