# A host whose clock had once been years ahead lost its disk. Its peers ignored its lower generation, so it could not
# replace itself.
ringsim: 1
name: wrong-clock
description: A host replaces itself although the ring remembers a generation from the far future.
hosts: { count: 3, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 10s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 30s, fault: wrong-clock, node: host3, ahead: 3650d, for: 40s }
  - { at: 35s, fault: kill, node: host3, restart_after: 2s }
  - { at: 1m20s, do: create, table: t, node: host1 }
  - { at: 1m25s, do: write, table: t, node: host1, rows: 20 }
  - { at: 1m40s, fault: lose-disk, node: host3 }
  - { at: 1m45s, do: start, node: host3 }
  - { at: 2m30s, do: replace, dead: host3, retry: 5s }
