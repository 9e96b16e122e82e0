# Two datacenters with random operations and faults. Clients use local, global and per-datacenter quorums.
ringsim: 1
name: datacenters
description: Random operations and faults on a ring with two datacenters, under the rules of Cassandra 4.1.
profile: "4.1"
ring:
  partitioner: Murmur3Partitioner
  datacenters:
    dc1: { racks: [r1, r2], nodes: 4, num_tokens: 4 }
    dc2: { racks: [r1, r2, r3], nodes: 3, num_tokens: 4 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 2 }
    tables:
      orders: { rows: 60, row: 100B }
model:
  token_allocator: random # Cassandra's allocator rejects two racks for three replicas
  ring_delay: 10s # with 5s, gossip sometimes reaches the last of eight nodes too late
  stream_throughput_outbound: 1KiB/s
  inter_dc_stream_throughput_outbound: 1KiB/s
  commitlog_sync: batch
  streaming_socket_timeout: 15s
  storage: drawn
workload:
  clients: 4
  rate: 4/s
  mix: { writes: 50%, deletes: 10%, batches: 10%, scans: 20%, adds: 20% }
  keys: { count: 12, spread: on-tokens }
  consistency: { write: [LOCAL_QUORUM, EACH_QUORUM, QUORUM], read: [LOCAL_QUORUM, QUORUM, LOCAL_ONE] }
  value: 30B
  for: 90s
timeline: []
operations: { mix: all, from: 1s, until: 40s }
faults: { mix: all, until: 90s }
expect:
  - { settles_within: 10m }
limits: { virtual: 1h, events: 8M }
