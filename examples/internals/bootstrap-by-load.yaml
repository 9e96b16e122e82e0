# n3 joins a ring of Cassandra 0.6 without a token. n2 has the most data, so n3 takes half of its keys.
ringsim: 1
profile: "0.6"
ring: { datacenters: { dc1: { nodes: 2, tokens: even } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables: { orders: { data_per_node: { n1: 1MiB, n2: 8MiB }, sstables: 1 } }
model: { ring_delay: 5s }
timeline:
  - { at: 1s, do: bootstrap, node: n3 }
  - { after: previous, do: restart, node: n3, down: 1s }
