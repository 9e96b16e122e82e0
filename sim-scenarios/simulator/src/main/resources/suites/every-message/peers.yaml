ringsim: 1
name: every-message-peers
description: One of three nodes leaves, and sends parts of the same SSTables of two tables to both others, with one fault at each message in turn.
every_message: [loss, delay, duplicate, kill-sender, kill-receiver, crash-receiver]
profile: ringsim
ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 } # so that no other replica hides a lost row
    tables:
      orders: { rows: 40, row: 1KiB, sstables: 1 } # one file of one chunk for each peer
      items: { rows: 40, row: 1KiB, sstables: 1 }
model: { ring_delay: 2s, streaming_socket_timeout: 1m }
timeline:
  - { at: 0s, fault: corrupt-file, node: n3 } # so that one session has a Retry, and outlasts the other
  - { at: 1s, do: decommission, node: n3, retry: 10s }
expect:
  - { operation: decommission n3, outcome: completed }
  - { metric: sessions, min: 2 }
limits: { virtual: 2h, events: 5M }
