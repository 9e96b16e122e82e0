# Two hosts added a column at the same time, without any fault. Both statements succeeded, and one column was missing.
# There are five rounds, because the statements must arrive within one network latency of each other.
ringsim: 1
name: concurrent-alters
description: Concurrent ALTER statements through two hosts all take effect.
hosts: { count: 3, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 10s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 30s, do: create, table: t, node: host1 }
  - { at: 35s, do: alter, table: t, node: host1 }
  - { at: 35s, do: alter, table: t, node: host2 }
  - { at: 36s, do: alter, table: t, node: host1 }
  - { at: 36s, do: alter, table: t, node: host2 }
  - { at: 37s, do: alter, table: t, node: host1 }
  - { at: 37s, do: alter, table: t, node: host2 }
  - { at: 38s, do: alter, table: t, node: host1 }
  - { at: 38s, do: alter, table: t, node: host2 }
  - { at: 39s, do: alter, table: t, node: host1 }
  - { at: 39s, do: alter, table: t, node: host2 }
