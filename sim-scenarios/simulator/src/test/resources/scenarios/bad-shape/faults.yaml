ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2], nodes: 3, num_tokens: 4 } } }
keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 1GiB } } } }
timeline:
  - { at: 1s, fault: partition }
  - { at: 1s, fault: partition, between: n1 }
  - { at: 1s, fault: partition, between: [[n1, n2]] }
  - { at: 1s, fault: loss, between: [n1, n2] }
  - { at: 1s, fault: loss, rate: 120% }
  - { at: 1s, fault: slow-disk, node: n1 }
  - { at: 1s, fault: slow-disk, node: n1, factor: 2, rate: 5MiB/s }
  - { at: 1s, fault: slow-disk, node: n1, factor: 0.5 }
  - { at: 1s, fault: slow-disk, node: n1, rate: unlimited }
  - { at: 1s, fault: corrupt-file, node: n1, files: 0 }
  - { at: 1s, fault: crash, node: n1, for: 1s }
