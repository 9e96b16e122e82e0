extends: _base.yaml
description: Start a datacenter without streaming, replicate a keyspace to it, and rebuild its nodes.
tags: [grow, datacenter]
timeline:
  - { at: 10s, do: bootstrap, dc: dc2, count: 2, auto_bootstrap: false }
  - { after: previous, do: alter, node: n1, keyspace: archive, dc: dc2, replication_factor: 2 }
  - { after: previous, do: rebuild, node: dc2, from: dc1 }
  - { after: previous, do: repair, node: dc2 }
expect:
  - { bytes_in: dc2, min: 10MiB }
  - { replicas_agree: true }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
