# A joining node is killed after one of its stream sessions has completed. Its peers evict it, and stop sending it
# writes. After a restart, it skips the ranges that it has, and never gets those writes (CASSANDRA-17679; 2.2 to 4.1,
# and 5.0 with reset_bootstrap_progress=false). Empty its data directory first, or run repair. This scenario uses
# profile 4.1.
ringsim: 1
name: resumed-bootstrap-4.1
description: A resumed bootstrap misses the writes of its downtime.
profile: "4.1"
ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4, tokens: even } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { orders: { data_per_node: 200MiB, sstables: 1 }, carts: { rows: 1, row: 20B } }
model: { ring_delay: 10s, stream_throughput_outbound: 1MiB/s, overrides: [{ node: n1, disk: { read: 200KiB/s } }] }
timeline:
  - { at: 2s, do: create, table: late, node: n2 }
  - { at: 10s, do: bootstrap, node: n5, tokens: [-8000000000000000000, -3000000000000000000, 1000000000000000000, 7000000000000000000] }
  - { when: "n5 streams", wait: 80s, fault: kill, node: n5 }
  - { at: 5m, do: write, node: n2, table: late, rows: 50 }
  - { after: previous, do: start, node: n5 }
  - { after: previous, do: resume, node: n5 }
expect:
  - { operation: bootstrap n5, outcome: failed }
  - { violated: every replica gets every write }
