# n2 misses writes at QUORUM, and gets no hints. n3 is removed from the ring of three, which later grows again.
ringsim: 1
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 10, row: 100B } } }
model: { max_hint_window: 0s }
timeline:
  - { at: 1s, do: cql, node: n1, statement: "CREATE TABLE shop.t (id int PRIMARY KEY, v int)" }
  - { at: 5s, fault: kill, node: n2 }
  - { at: 40s, do: cql, node: n1, each: 1..60, statement: "INSERT INTO shop.t (id, v) VALUES (${i}, 1)" }
  - { after: previous, do: start, node: n2 }
  - { after: previous, wait: 30s, fault: kill, node: n3 }
  - { after: previous, wait: 60s, do: remove, node: n3, by: n1 }
  - { after: previous, wait: 30s, do: cql, node: n1, statement: "ALTER KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}" }
  - { after: previous, wait: 30s, do: bootstrap, node: n4 }
  - { after: previous, wait: 30s, do: cql, node: n1, statement: "ALTER KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}" }
  - { after: previous, wait: 30s, fault: kill, node: n1 }
  - { after: previous, wait: 30s, do: cql, node: n4, statement: "SELECT id FROM shop.t", expect: { count: 60 } }
