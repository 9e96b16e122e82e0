extends: _base.yaml
description: A node is lost. The others take over its ranges, as after nodetool removenode.
tags: [failure, shrink]
timeline:
  - { at: 10s, fault: lose-disk, node: n3 }
  - { when: "n3 is down", do: remove, node: n3 }
  - { after: previous, do: repair, node: all, primary_range: true }
expect:
  - { node: n3, state: LEFT }
  - { replicas_agree: true }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
