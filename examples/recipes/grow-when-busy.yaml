extends: _base.yaml
description: Add one node to each rack when the load has kept the disks busy for 30 seconds, then clean up.
tags: [grow]
keyspaces:
  archive: { tables: { events: { data_per_node: 300MiB, reads: ["ramp(10k/s, 26k/s, 30s)", "hold(26k/s, 3m)"] } } }
timeline:
  - { name: grow, when: "disk_busy.mean > 45% for 30s", do: bootstrap, count: 3 }
  - { name: clean up, after: previous, do: cleanup, node: all }
expect:
  - { metric: disk_busy.mean, after: clean up, window: 10s, max: 45% }
  - { metric: clients.p99, during: grow, max: 100ms }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
