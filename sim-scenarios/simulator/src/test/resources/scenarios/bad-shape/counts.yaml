ringsim: 1
ring: { datacenters: { dc1: { racks: [r1, r2], nodes: 100001, num_tokens: 5000 } } }
keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { t: { data_per_node: 1GiB } } } }
