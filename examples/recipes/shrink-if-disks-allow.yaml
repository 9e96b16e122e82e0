extends: _base.yaml
description: Decommission one node of each rack, twice, but only while the others have room for the data.
tags: [shrink]
ring: { datacenters: { dc1: { nodes: 12 } } }
keyspaces: { archive: { tables: { events: { data_per_node: 40MiB } } } }
model: { disk: { capacity: 100MiB } }
timeline:
  # Three nodes per rack then hold the data of four: 60% becomes 80%.
  - { name: to nine, when: "disk_used.end < 60% within 0s", do: decommission, node: dc1, count: 3 }
  # Two would hold the data of three. The disks are too full for that, so this step is left out.
  - { name: to six, after: previous, when: "disk_used.end < 50% within 0s", do: decommission, node: dc1, count: 3 }
  - { after: previous, do: repair, node: all, primary_range: true }
expect:
  - { metric: disk_used.peak, max: 80% }
  - { metric: under_replicated, max: 0s }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
