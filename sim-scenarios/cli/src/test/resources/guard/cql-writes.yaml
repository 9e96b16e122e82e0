ringsim: 1
description: A client inserts 1,000 rows at QUORUM, through the CQL server of a host.
hosts: { count: 3, nodes: 1, num_tokens: 4, ring_delay: 2s }
timeline:
  - { at: 0s, do: start, host: [host1, host2, host3] }
  - { after: previous, do: create, table: t, via: host1, retry: 1s }
  - { after: previous, do: write, table: t, via: host1, rows: 1000 }
expect:
  - { failed_requests: 0, type: write }
