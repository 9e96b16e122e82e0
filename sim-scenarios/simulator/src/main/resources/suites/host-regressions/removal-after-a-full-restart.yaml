# host3 has saved a later generation of host4 than host1 and host2, which restart first. It must still see the removal.
ringsim: 1
name: removal-after-a-full-restart
description: A removal completes although the hosts have saved different generations of the dead node.
hosts: { count: 4, seeds: 3, nodes: 1, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 2s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 15s, do: start, node: host4 }
  - { at: 35s, do: stop, node: host4 }
  - { at: 45s, do: start, node: host4 }
  - { at: 60s, fault: lose-disk, node: host3 }
  - { at: 75s, do: replace, dead: host3, retry: 5s }
  - { at: 100s, fault: kill, node: [host1, host2, host3, host4] }
  - { at: 101s, do: start, node: [host1, host2] }
  - { at: 130s, do: start, node: host3 }
  - { at: 145s, do: remove, node: host4, retry: 5s }
expect: [{ settles_within: 2m }]
