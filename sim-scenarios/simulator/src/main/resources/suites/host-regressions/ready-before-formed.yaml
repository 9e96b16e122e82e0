# The first seed starts long before the others. It must not found a ring of its own nodes: the other seeds would then
# own ranges without having their rows.
ringsim: 1
name: ready-before-formed
description: The first seed accepts no write until all seeds have met and founded the ring.
hosts: { count: 3, num_tokens: 4, token_allocator: random }
timeline:
  - { at: 0s, do: start, host: host1 }
  - { at: 20s, do: create, table: t, via: host1, retry: 1s }
  - { at: 22s, do: write, table: t, via: host1, rows: 200 }
  - { at: 30s, do: start, host: [host2, host3] }
  - { at: 50s, do: write, table: t, via: host1, rows: 20 }
  - { at: 1m, do: read, table: t, via: host3 }
