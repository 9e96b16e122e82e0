cluster_name: shop
num_tokens: 16
allocate_tokens_for_local_replication_factor: 3
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
compaction_throughput: 64MiB/s
stream_entire_sstables: true
stream_throughput_outbound: 48MiB/s
# entire_sstable_stream_throughput_outbound: 24MiB/s
storage_compatibility_mode: NONE
