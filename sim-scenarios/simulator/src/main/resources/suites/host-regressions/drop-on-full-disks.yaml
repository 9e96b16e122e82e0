# Another program fills every disk, and one host restarts on its full disk. Then the space is freed.
ringsim: 1
name: drop-on-full-disks
description: "TRUNCATE and DROP TABLE succeed while all disks are full."
hosts: { count: 3, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 10s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 30s, do: create, table: t, node: host1 }
  - { at: 32s, do: write, table: t, node: host1, rows: 100 }
  - { at: 40s, fault: disk-full, node: [host1, host2, host3], for: 60s }
  - { at: 42s, fault: kill, node: host3, restart_after: 2s }
  - { at: 80s, do: truncate, table: t, node: host3 }
  - { at: 90s, do: drop, table: t, node: host1 }
  - { at: 105s, do: create, table: u, node: host2 }
  - { at: 107s, do: write, table: u, node: host3, rows: 10 }
expect:
  - { failed_requests: 0, workload: timeline }
