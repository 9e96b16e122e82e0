# The disk of a joining node fills up. The bootstrap fails, the ring is unchanged, and no data is lost. Once there is
# free space, the bootstrap is resumed and streams only the missing ranges.
ringsim: 1
name: story-full-disk
description: The disk of a joining node fills up. The bootstrap fails, and is resumed when there is free space.
profile: "3.11"
ring:
  datacenters:
    dc1: { racks: [r1], nodes: 4, num_tokens: 4, tokens: even }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 2 }
    tables: { orders: { data_per_node: 3GiB, sstables: 4 } }
model: { stream_throughput_outbound: 24MiB/s }
timeline:
  # With these tokens, n5 is still streaming at 70s for every seed.
  - { at: 10s, do: bootstrap, node: n5, dc: dc1, rack: r1, tokens: [-4976823829786766857, 4276834786551795298, 6876753310885728965, 8616003446964607643] }
  - { at: 70s, fault: disk-full, node: n5, for: 2m }
  - { at: 5m, do: resume, node: n5 }
expect:
  - { operation: bootstrap n5, outcome: failed }
  - { operation: resume n5, outcome: completed }
  - { replicas_agree: true }
limits: { virtual: 2h }
