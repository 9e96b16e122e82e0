CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 2};
CREATE TABLE shop.ucs (k text PRIMARY KEY, v blob) WITH compaction = {'class': 'UnifiedCompactionStrategy', 'target_sstable_size': '1MiB', 'min_sstable_size': '100KiB'};
