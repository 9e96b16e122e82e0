# One keyspace for each replication strategy of Cassandra 0.6. The order-preserving partitioner uses a key as its own
# token, so the replicas can be checked by eye.
ringsim: 1
name: strategies
description: Three replication strategies on one ring with two datacenters.
profile: "0.6"
ring:
  partitioner: OrderPreservingPartitioner
  datacenters:
    east:
      racks: [r1, r2]
      nodes: { e1: { rack: r1, tokens: [d] }, e2: { rack: r1, tokens: [h] }, e3: { rack: r2, tokens: [l] } }
    west:
      racks: [r1]
      nodes: { w1: { tokens: [p] }, w2: { tokens: [t] } }
keyspaces:
  unaware:
    replication: { class: RackUnawareStrategy, replication_factor: 3 }
    tables: { t: { data_per_node: 1MiB } }
  aware:
    replication: { class: RackAwareStrategy, replication_factor: 3 }
    tables: { t: { data_per_node: 1MiB } }
  shard:
    replication: { class: DatacenterShardStrategy, east: 1, west: 2 }
    tables: { t: { data_per_node: 1MiB } }
