extends: _base.yaml
description: Move to new hardware. Add the new node first, so that the rack never has less capacity.
tags: [grow, shrink]
timeline:
  - { at: 10s, do: bootstrap, node: n7, rack: r1 }
  - { after: previous, do: decommission, node: n1 }
  - { after: previous, do: cleanup, node: r1 }
expect:
  - { node: n7, state: NORMAL }
  - { node: n1, state: LEFT }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
