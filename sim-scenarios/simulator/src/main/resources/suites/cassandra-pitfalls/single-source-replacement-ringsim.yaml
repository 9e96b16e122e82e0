# n1 misses some writes, so only n2 and n3 have them. Both die, one after the other, and each is replaced in time. A
# replacement streams each range from one replica, which may be n1, so writes that were acknowledged at QUORUM are lost
# (consistent range movement, CASSANDRA-2434, covers neither replace nor removenode; all versions up to 5.0.9). Run
# repair after each replacement. This scenario uses profile ringsim.
ringsim: 1
name: single-source-replacement-ringsim
description: Two replacements keep every write that was acknowledged at QUORUM.
profile: ringsim
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4, tokens: even } } }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3 }
    tables: { carts: { rows: 1, row: 20B } }
model: { ring_delay: 10s, replace_delay: 10s, max_hint_window: 0s }
timeline:
  - { at: 2s, do: create, table: late, node: n2 }
  - { at: 10s, fault: kill, node: n1, restart_after: 40s }
  - { at: 40s, do: write, node: n2, table: late, rows: 50 }
  - { at: 70s, fault: kill, node: n3 }
  - { at: 100s, do: replace, dead: n3, node: n4 }
  - { after: previous, wait: 10s, fault: kill, node: n2 }
  - { after: previous, wait: 30s, do: replace, dead: n2, node: n5 }
expect:
  - { acknowledged_writes_lost: 0 }
