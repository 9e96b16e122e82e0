ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2], nodes: 3, num_tokens: 4 } } }
keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 3TiB } } } }
model: { disk: { capacity: 2TiB } }
