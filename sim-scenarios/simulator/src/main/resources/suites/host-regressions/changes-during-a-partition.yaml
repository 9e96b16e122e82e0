# Akka's leader admits and removes no member while another is unreachable, here host4.
ringsim: 1
name: changes-during-a-partition
description: Hosts restart, stop and are replaced while another is cut off. That host is removed, and learns so afterwards.
hosts: { count: 5, seeds: 5, nodes: 1, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 2s, commitlog_sync: batch }
timeline:
  - { at: 15s, do: create, table: t, node: host1, retry: 2s }
  - { at: 20s, fault: partition, between: [host4, all], for: 2m30s }
  - { at: 30s, fault: kill, node: host1, restart_after: 2s }
  - { at: 50s, do: stop, node: host2, restart_after: 2s }
  - { at: 1m10s, do: remove, node: host4, retry: 5s }
  - { at: 1m30s, fault: lose-disk, node: host3 }
  - { at: 1m40s, do: replace, dead: host3, retry: 5s }
  - { at: 2m30s, do: write, table: t, node: host3, rows: 10 }
expect: [{ failed_requests: 0, workload: timeline }]
