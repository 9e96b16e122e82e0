ringsim: 1
name: every-message-rate-dip
description: A node streams while its throttle is low for one second, with one fault at each message in turn.
every_message: [loss, delay, duplicate]
profile: ringsim
ring: { datacenters: { dc1: { nodes: 1, num_tokens: 1, tokens: even } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 1 } # so that no other replica hides a lost row
    tables: { orders: { rows: 500, row: 4KiB, sstables: 1 } }
model: { ring_delay: 2s, streaming_socket_timeout: 1m, stream_throughput_outbound: 256KiB/s }
timeline:
  - { name: join-while-the-throttle-dips, at: 1s, do: bootstrap, node: n2, tokens: [0], retry: 10s }
  - { at: 1400ms, do: set, node: n1, stream_throughput_outbound: 1KiB/s } # more than half of a chunk is left, which takes over 30s at this rate
  - { at: 2400ms, do: set, node: n1, stream_throughput_outbound: 256KiB/s }
expect:
  - { operation: join-while-the-throttle-dips, outcome: completed, within: 15s } # for one attempt, with a delay of 5s
limits: { virtual: 2h, events: 5M }
