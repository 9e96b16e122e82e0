extends: _base.yaml
description: Restart one rack after the other, then repair.
tags: [restart]
timeline:
  - { at: 10s, do: rolling-restart, by: rack, down: 10s }
  - { after: previous, do: repair, node: all, primary_range: true }
expect:
  - { node: all, state: NORMAL }
  - { replicas_agree: true }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
