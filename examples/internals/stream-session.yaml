# n2 bootstraps from n1 with the protocol of Cassandra 2.1: three SSTables of two tables. One file is corrupt once.
ringsim: 1
profile: "2.1"
ring: { datacenters: { dc1: { nodes: 1, num_tokens: 1, tokens: ["0"] } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 }
    tables:
      orders: { data_per_node: 4MiB, sstables: 2 }
      users: { data_per_node: 2MiB, sstables: 1 }
model: { ring_delay: 3s, stream_throughput_outbound: 1MiB/s }
timeline:
  - { at: 0s, fault: corrupt-file, node: n1 }
  - { at: 1s, do: bootstrap, node: n2, tokens: "9223372036854775807" }
