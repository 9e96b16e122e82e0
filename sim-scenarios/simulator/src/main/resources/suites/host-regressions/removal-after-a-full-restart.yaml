# host3 has saved a later generation of host4 than host1 and host2, which restart first. It must still see the removal.
ringsim: 1
name: removal-after-a-full-restart
description: A removal completes although the hosts have saved different generations of the dead node.
hosts: { count: 4, seeds: 3, nodes: 1, num_tokens: 4, ring_delay: 2s, token_allocator: random }
timeline:
  - { at: 0s, do: start, host: [host1, host2, host3] }
  - { at: 15s, do: start, host: host4 }
  - { at: 35s, do: stop, host: host4 }
  - { at: 45s, do: start, host: host4 }
  - { at: 60s, fault: lose-disk, host: host3 }
  - { at: 75s, do: replace, host: host3 }
  - { at: 100s, fault: kill, host: [host1, host2, host3, host4] }
  - { at: 101s, do: start, host: [host1, host2] }
  - { at: 130s, do: start, host: host3 }
  - { at: 145s, do: remove, host: host4 }
expect: [{ settles_within: 2m }]
