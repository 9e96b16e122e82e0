# dc1 misses writes of dc2, and gets no hints. dc2 is dropped while one of its three nodes restarts.
ringsim: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 }, dc2: { nodes: 3, num_tokens: 4 } } }
keyspaces:
  shop: { replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 3 }, tables: { orders: { rows: 10, row: 100B } } }
model: { max_hint_window: 0s }
timeline:
  - { at: 1s, do: cql, node: n1, statement: "CREATE TABLE shop.t (id int PRIMARY KEY, v int)" }
  - { at: 5s, fault: partition, between: [dc1, dc2], for: 1m }
  - { at: 40s, do: cql, node: n4, consistency: LOCAL_QUORUM, each: 1..60, statement: "INSERT INTO shop.t (id, v) VALUES (${i}, 1)" }
  - { at: 3m, fault: kill, node: n6, restart_after: 1m }
  - { at: 3m20s, do: cql, node: n1, statement: "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}" }
  - { at: 5m, do: repair, node: dc1 }
  - { after: previous, do: cql, node: n1, consistency: ALL, statement: "SELECT id FROM shop.t", expect: { count: 60 } }
