ringsim: 1
description: A lost File fails its session, and a new session sends the rest.
ring:
  datacenters: { dc1: { nodes: 3, num_tokens: 4 } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables: { orders: { rows: 100, row: 1KiB } }
timeline:
  - { at: 0s, fault: loss, message: FILE, from: n1, skip: 1, next: 1 }
  - { at: 1s, do: bootstrap, node: n4 }
expect:
  - { metric: failed_sessions, min: 1 }
  - { metric: reused_files, min: 1 }
  - { messages: [FILE from n1, SESSION_FAILED, PREPARE, SESSION_COMPLETED], between: [n1, n4] }
