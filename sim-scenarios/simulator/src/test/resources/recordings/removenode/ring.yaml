description: Another node is killed, and removed.
follows: replace
client: { requests: reads and writes, table: probe, levels: [QUORUM], rate: 40/s, keys: 500, value: 100B, coordinators: [n1, n3, n5] }
