# ./ringsim run examples/experiments/datacenter-outage.yaml
ringsim: 1
description: What do LOCAL_QUORUM and QUORUM clients see when the link between two datacenters fails?
profile: "4.1"
ring:
  datacenters:
    dc1: { racks: [r1, r2, r3], nodes: 4, num_tokens: 16 }
    dc2: { racks: [r1, r2, r3], nodes: 4, num_tokens: 16 }
keyspaces:
  shop:
    replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 3 }
    tables: { orders: { rows: 2k, row: 1KiB } }
model:
  token_allocator: random
  network: { inter_dc_latency: 40ms }
workloads:
  local: { dc: dc1, consistency: LOCAL_QUORUM, rate: 10/s, for: 3m, application_retries: 1 }
  global: { dc: dc1, consistency: QUORUM, rate: 10/s, for: 3m, application_retries: 1 }
timeline:
  - { name: outage, at: 50s, fault: partition, between: [dc1, dc2], for: 90s }
expect:
  - { failed_requests: 0, consistency: LOCAL_QUORUM }
  - { p99: 50ms, consistency: LOCAL_QUORUM, during: outage }
  - { error_rate: { min: 99% }, consistency: QUORUM, during: outage }
  - { acknowledged_writes_lost: 0 }
