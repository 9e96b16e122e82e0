extends: _base.yaml
description: A node is lost. A new one takes over its tokens, and is repaired.
tags: [failure]
timeline:
  - { at: 10s, fault: lose-disk, node: n3 }
  - { when: "n3 is down", do: replace, node: n7, dead: n3 }
  - { after: previous, do: repair, node: n7 }
expect:
  - { node: n7, state: NORMAL }
  - { replicas_agree: true }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
