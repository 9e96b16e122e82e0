extends: _base.yaml
description: A rack is down for longer than the hint window, and is repaired when it is back.
tags: [failure]
model: { max_hint_window: 90s }
timeline:
  - { at: 10s, fault: crash, node: r2, restart_after: 2m }
  - { after: previous, when: "r2 is up", do: repair, node: r2 }
expect:
  - { replicas_agree: true }
  - { error_rate: 2% }
  - { acknowledged_writes_lost: 0 }
