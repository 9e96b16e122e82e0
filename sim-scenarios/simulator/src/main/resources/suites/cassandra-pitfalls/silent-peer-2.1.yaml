# A peer stops responding for half an hour in the middle of a stream. No connection is closed, so only a timeout can end
# the session (CASSANDRA-8611, CASSANDRA-11840). Cassandra 2.1 waits for 24 hours: the bootstrap appears to hang, and
# continues when the peer responds again. Cassandra 4.1 times out after ten minutes, and the bootstrap must be resumed.
# This scenario uses profile 2.1.
ringsim: 1
name: silent-peer-2.1
description: A bootstrap stalls for half an hour without an error.
profile: "2.1"
ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 4, num_tokens: 4, tokens: even } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables: { orders: { data_per_node: 2GiB, sstables: 4 } }
timeline:
  # With these tokens, n1 is a source for every seed.
  - { at: 10s, do: bootstrap, node: n5, tokens: [-4976823829786766857, 4276834786551795298, 6876753310885728965, 8616003446964607643] }
  - { when: "n5 has received 20%", fault: hold, between: [n1, n5], for: 30m }
expect:
  - { operation: bootstrap n5, outcome: completed, within: 1h }
