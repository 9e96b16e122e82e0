description: A repair is started while a replica is dead.
follows: replica-down-with-hints
client: { requests: reads and writes, table: probe, levels: [QUORUM], rate: 40/s, keys: 500, value: 100B, coordinators: [n1, n3, n4] }
