# A small ring with random bootstraps, decommissions, replacements, removals and faults of all kinds.
ringsim: 1
name: chaos
description: Random operations and faults, generated from the seed. Afterwards the ring must converge with all of its data.
profile: [ringsim, "2.1", "4.1"] # the seed modulo 3 chooses one
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 4, num_tokens: 4 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  token_allocator: random # each seed has another ring; --set model.token_allocator=cassandra gives a balanced one
  ring_delay: 8s # for the Cassandra profiles, in which 5s is too short for gossip in one run of 2,000; ringsim passes with 0s
  stream_throughput_outbound: 512B/s
  commitlog_sync: batch
  streaming_socket_timeout: 15s
  storage: drawn
  read_repair_chance: 0%
workload:
  clients: 3
  rate: 3/s
  mix: { writes: 50%, deletes: 10%, batches: 10%, scans: 20%, adds: 30% }
  keys: { count: 12, spread: on-tokens }
  value: 30B
  for: 2m
  routing: random # so that nodes also forward requests for keys that they do not own
  application_retries: 1 # so that requests with an unknown outcome are repeated
timeline: []
operations: { mix: all, from: 1s, until: 1m }
faults: { mix: all, until: 2m }
expect:
  - { settles_within: 10m }
limits: { virtual: 1h, events: 5M }
