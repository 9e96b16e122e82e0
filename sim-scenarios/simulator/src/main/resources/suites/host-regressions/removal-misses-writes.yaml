# host1 misses some writes, and their hints are lost with host3. The new replicas streamed each range from one
# survivor, which left some acknowledged writes on a single replica.
ringsim: 1
name: removal-misses-writes
description: After a removal, the new replicas have the writes that only one of the survivors had.
hosts: { count: 4, nodes: 1, num_tokens: 8, ring_delay: 2s, token_allocator: random }
timeline:
  - { at: 0s, do: start, host: [host1, host2, host3, host4] }
  - { at: 40s, do: create, table: t, via: host1 }
  - { at: 45s, fault: kill, host: host1 }
  - { at: 46s, do: write, table: t, via: host3, rows: 100 }
  - { at: 50s, fault: kill, host: host3 }
  - { at: 51s, do: start, host: host1 }
  - { at: 1m30s, do: remove, host: host3 }
