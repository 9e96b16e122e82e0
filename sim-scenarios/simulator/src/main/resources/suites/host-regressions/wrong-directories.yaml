# Each host is started several times on a directory that is empty, old or foreign, and then on its own.
ringsim: 1
name: wrong-directories
description: "A host does not start on a directory that is not mounted, or was restored alone."
hosts: { count: 3, num_tokens: 4 }
model: { token_allocator: random, ring_delay: 10s }
timeline:
  - { at: 0s, do: start, node: [host1, host2, host3] }
  - { at: 50s, fault: wrong-directory, node: [host1, host2, host3], restart_after: 1s }
  - { at: 100s, fault: wrong-directory, node: [host1, host2, host3], restart_after: 1s }
  - { at: 150s, fault: wrong-directory, node: [host1, host2, host3], restart_after: 1s }
