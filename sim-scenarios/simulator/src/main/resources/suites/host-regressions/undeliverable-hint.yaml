# The first hints for a replica belong to a table that is then dropped. The later hints must still be delivered.
ringsim: 1
name: undeliverable-hint
description: "Hints for a dropped table do not block other hints."
hosts: { count: 3, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 10s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 30s, do: create, table: a, node: host1 }
  - { at: 31s, do: create, table: b, node: host1 }
  - { at: 35s, do: stop, node: host3 }
  - { at: 45s, do: write, table: a, node: host1, rows: 20 }
  - { at: 47s, do: drop, table: a, node: host1 }
  - { at: 50s, do: write, table: b, node: host1, rows: 200 }
  - { at: 1m, do: start, node: host3 }
