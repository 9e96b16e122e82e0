description: The four old nodes clean up after the join.
follows: join-with-compaction
model: { compaction_throughput: 8MiB/s }
