# host1 misses some writes, and their hints are lost with host3. The new replicas streamed each range from one
# survivor, which left some acknowledged writes on a single replica.
ringsim: 1
name: removal-misses-writes
description: After a removal, the new replicas have the writes that only one of the survivors had.
hosts: { count: 4, seeds: 4, nodes: 1, num_tokens: 8 }
model: { token_allocator: random, ring_delay: 2s, commitlog_sync: batch }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3, host4] }
  - { at: 40s, do: create, table: t, node: host1 }
  - { at: 45s, fault: kill, node: host1 }
  - { at: 46s, do: write, table: t, node: host3, rows: 100 }
  - { at: 50s, fault: kill, node: host3 }
  - { at: 51s, do: start, node: host1 }
  - { at: 1m30s, do: remove, node: host3, retry: 5s }
