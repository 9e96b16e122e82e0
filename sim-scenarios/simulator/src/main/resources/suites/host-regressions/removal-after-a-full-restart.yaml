# n3 has saved a later generation of n4 than n1 and n2, which restart first. It must still see the removal.
ringsim: 1
name: removal-after-a-full-restart
description: A removal completes although the hosts have saved different generations of the dead node.
membership: akka-cluster
ring:
  founding: true
  datacenters: { dc1: { nodes: 3, racks: [r1, r2, r3, r4], num_tokens: 4 } }
keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
model: { token_allocator: random, ring_delay: 2s }
timeline:
  - { at: 15s, do: bootstrap, node: n4, rack: r4 }
  - { at: 35s, do: stop, node: n4 }
  - { at: 45s, do: start, node: n4 }
  - { at: 60s, fault: lose-disk, node: n3 }
  - { at: 75s, do: replace, dead: n3, retry: 5s }
  - { at: 100s, fault: kill, node: [n1, n2, n3, n4] }
  - { at: 101s, do: start, node: [n1, n2] }
  - { at: 130s, do: start, node: n3 }
  - { at: 145s, do: remove, node: n4, retry: 5s }
expect: [{ settles_within: 2m }]
