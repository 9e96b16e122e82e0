# A table is dropped and created again while a replica is down. The hints of the old table must not reach the new one.
ringsim: 1
name: hints-of-a-dropped-table
description: "Hints of a dropped table are not delivered into its successor."
hosts: { count: 3, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 10s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 30s, do: create, table: t, node: host1 }
  - { at: 35s, fault: kill, node: host3 }
  - { at: 45s, do: write, table: t, node: host1, rows: 100 }
  - { at: 50s, do: drop, table: t, node: host1 }
  - { at: 52s, do: create, table: t, node: host1 }
  - { at: 55s, do: start, node: host3 }
