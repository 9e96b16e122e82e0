description: A third node joins one of three racks.
follows: entire-sstables
