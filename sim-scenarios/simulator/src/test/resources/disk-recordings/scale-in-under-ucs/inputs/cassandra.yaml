cluster_name: recorded
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
allocate_tokens_for_local_replication_factor: 3
storage_port: 7000
native_transport_port: 9042
commitlog_sync: periodic
commitlog_sync_period: 10000ms
memtable_allocation_type: offheap_objects
memtable_offheap_space: 1024MiB
memtable_heap_space: 200MiB
auto_snapshot: false
compaction_throughput: 6MiB/s
stream_throughput_outbound: 256KiB/s
entire_sstable_stream_throughput_outbound: 256KiB/s
phi_convict_threshold: 16
num_tokens: 4
listen_address: 127.0.9.1
rpc_address: 127.0.9.1
seed_provider: 
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "127.0.9.1,127.0.9.2,127.0.9.3,127.0.9.4"
initial_token: -7943687153888113432,-3133337194646213998,1213954988951179863,4104999370335254701
