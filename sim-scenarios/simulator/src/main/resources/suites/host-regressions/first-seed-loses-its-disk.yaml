# All hosts are down, and the first seed returns with an empty disk. It waits, the hosts that have the data continue,
# and the seed rejoins by replacing its own nodes.
ringsim: 1
name: first-seed-loses-its-disk
description: A first seed with an empty disk founds no second ring.
hosts: { count: 3, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 10s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 30s, do: create, table: t, node: host1 }
  - { at: 32s, do: write, table: t, node: host1, rows: 100 }
  - { at: 40s, fault: kill, node: [host2, host3] }
  - { at: 40s, fault: lose-disk, node: host1 }
  - { at: 45s, do: start, node: host1 }
  - { at: 1m15s, do: start, node: [host2, host3] }
  - { at: 2m, do: replace, dead: host1, retry: 5s }
