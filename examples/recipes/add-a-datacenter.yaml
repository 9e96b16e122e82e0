extends: _base.yaml
description: Start a datacenter without streaming, replicate the keyspaces to it, rebuild its nodes, and move the clients.
tags: [grow, datacenter]
ring: { datacenters: { dc2: { nodes: 0, num_tokens: 4 } } }
timeline:
  - { at: 10s, do: bootstrap, dc: dc2, count: 2, auto_bootstrap: false }
  - { after: previous, do: alter, node: n1, dc: dc2, replication_factor: 2 }
  - { after: previous, do: rebuild, node: dc2, from: dc1 }
  - { after: previous, do: repair, node: dc2 }
  - { after: previous, do: move-clients, dc: dc2 }
  - { after: previous, wait: 15s, do: wait } # the clients use dc2
expect:
  - { bytes_in: dc2, min: 10MiB }
  - { replicas_agree: true }
  - { failed_requests: 0 }
  - { acknowledged_writes_lost: 0 }
