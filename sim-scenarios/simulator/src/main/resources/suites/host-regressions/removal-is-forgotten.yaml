# Hosts kept the list of removed nodes in memory only. After they had all restarted, a removed host rejoined with
# its old data.
ringsim: 1
name: removal-is-forgotten
description: A removed host cannot rejoin after all other hosts have restarted.
hosts: { count: 4, num_tokens: 4, token_allocator: random }
timeline:
  - { at: 0s, do: start, host: [host1, host2, host3] }
  - { at: 30s, do: create, table: t, via: host1 }
  - { at: 32s, do: write, table: t, via: host1, rows: 50 }
  - { at: 35s, do: start, host: host4 }
  - { at: 1m30s, fault: kill, host: host4 }
  - { at: 1m40s, do: remove, host: host4 }
  - { at: 2m40s, fault: kill, host: [host1, host2, host3] }
  - { at: 2m45s, do: start, host: [host1, host2, host3] }
  - { at: 3m15s, do: start, host: host4 }
expect:
  - { settles_within: 3m }
