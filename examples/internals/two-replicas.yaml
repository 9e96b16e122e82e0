# Two nodes that both store every row, for request traces in the CQL shell.
ringsim: 1
description: Two nodes with a replication factor of 2
ring:
  datacenters:
    dc1: { nodes: 2, num_tokens: 1 }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables:
      users: { rows: 2, row: 16B }
