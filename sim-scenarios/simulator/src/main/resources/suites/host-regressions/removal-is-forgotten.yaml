# Hosts kept the list of removed nodes in memory only. After they had all restarted, a removed host rejoined with
# its old data.
ringsim: 1
name: removal-is-forgotten
description: A removed host cannot rejoin after all other hosts have restarted.
hosts: { count: 4, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 10s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 30s, do: create, table: t, node: host1 }
  - { at: 32s, do: write, table: t, node: host1, rows: 50 }
  - { at: 35s, do: start, node: host4 }
  - { at: 1m30s, fault: kill, node: host4 }
  - { at: 1m40s, do: remove, node: host4, retry: 5s }
  - { at: 2m40s, fault: kill, node: [host1, host2, host3] }
  - { at: 2m45s, do: start, node: [host1, host2, host3] }
  - { at: 3m15s, do: start, node: host4 }
expect:
  - { settles_within: 3m }
