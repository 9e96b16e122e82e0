ringsim: 1
description: A client inserts 1,000 rows at QUORUM, through the CQL server of a host.
hosts: { count: 3, nodes: 1, num_tokens: 4 }
timeline:
  - { at: 0s, do: create, table: t, node: host1, retry: 1s }
  - { after: previous, do: write, table: t, node: host1, rows: 1000 }
expect:
  - { failed_requests: 0, type: write }
