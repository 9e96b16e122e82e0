# Three nodes gossip as Cassandra 0.6 does. n4 joins at 2s and knows only the seeds. n3 crashes at 10s.
ringsim: 1
profile: "0.6"
ring: { datacenters: { dc1: { nodes: 3, tokens: even } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: {} }
model: { ring_delay: 3s }
timeline:
  - { at: 2s, do: bootstrap, node: n4, tokens: "1000" }
  - { at: 10s, fault: crash, node: n3, restart_after: 30s }
