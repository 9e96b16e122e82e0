description: A new node replaces the dead one.
follows: repair-with-a-replica-down
client: { requests: reads and writes, table: probe, levels: [QUORUM], rate: 40/s, keys: 500, value: 100B, coordinators: [n1, n3, n4] }
