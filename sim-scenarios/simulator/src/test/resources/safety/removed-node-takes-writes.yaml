# n4 is cut off and removed. It acknowledges writes after the hint window, and then the link returns.
ringsim: 1
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
keyspaces:
  shop: { replication: { class: SimpleStrategy, replication_factor: 4 }, tables: { orders: { rows: 10, row: 100B } } }
model: { max_hint_window: 20s }
timeline:
  - { at: 1s, do: cql, node: n1, statement: "CREATE TABLE shop.t (id int PRIMARY KEY, v int)" }
  - { at: 5s, fault: partition, between: [n4, [n1, n2]], for: 2m }
  - { at: 5s, fault: partition, between: [n4, n3], for: 3m }
  - { at: 30s, do: remove, node: n4, by: n1 }
  - { at: 100s, do: cql, node: n4, consistency: LOCAL_ONE, each: 1..20, statement: "INSERT INTO shop.t (id, v) VALUES (${i}, 1)" }
  # n4 has learned of its removal while n3 was still unreachable.
  - { at: 4m, fault: kill, node: [n1, n2], restart_after: 1m }
  - { at: 4m30s, do: cql, node: n3, consistency: ONE, statement: "SELECT id FROM shop.t", expect: { count: 20 } }
