# All hosts are down, and the first seed returns with an empty disk. It waits, the hosts that have the data continue,
# and the seed rejoins by replacing its own nodes.
ringsim: 1
name: first-seed-loses-its-disk
description: A first seed with an empty disk founds no second ring.
hosts: { count: 3, num_tokens: 4, token_allocator: random }
timeline:
  - { at: 0s, do: start, host: [host1, host2, host3] }
  - { at: 30s, do: create, table: t, via: host1 }
  - { at: 32s, do: write, table: t, via: host1, rows: 100 }
  - { at: 40s, fault: kill, host: [host2, host3] }
  - { at: 40s, fault: lose-disk, host: host1 }
  - { at: 45s, do: start, host: host1 }
  - { at: 1m15s, do: start, host: [host2, host3] }
