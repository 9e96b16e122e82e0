extends: _base.yaml
description: Add one node to each rack, then clean up.
tags: [grow]
timeline:
  - { at: 10s, do: bootstrap, count: 3 }
  - { after: previous, do: cleanup, node: all }
expect:
  - { node: all, state: NORMAL }
  - { skew: archive, max: 1.5 }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
