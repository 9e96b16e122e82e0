# The ring, data and clients of every recipe. Replace them with your own.
ringsim: 1
ring:
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 4 }
keyspaces:
  shop: # the clients' keyspace, with real rows
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { rows: 20, row: 100B } }
  archive: # only sizes
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { events: { data_per_node: 10MiB, sstables: 2 } }
workload: { clients: 2, rate: 2/s, keys: { count: 10 }, consistency: LOCAL_QUORUM, dc: dc1 }
