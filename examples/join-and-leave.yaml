ringsim: 1
ring: { datacenters: { dc1: { nodes: 3 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables: { orders: { rows: 700, row: 100KiB } }
timeline:
  - { at: 1s, fault: corrupt-file, node: n1 }
  - { at: 1s, do: bootstrap, node: n4 }
  - { at: 1s, fault: slow-disk, node: n4, write: 2MiB/s, for: 30s }
  - { when: "n4 is NORMAL", do: decommission, node: n2 }
expect:
  - { metric: file_retries, min: 1, max: 1 }
  - { metric: credit_wait, min: 1s }
