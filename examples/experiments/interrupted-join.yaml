# What does an interruption cost a join that has received 80% of its data?
#   ./ringsim run examples/experiments/interrupted-join.yaml --metric streamed --metric operations.duration
ringsim: 1
ring: { datacenters: { dc1: { nodes: 6, num_tokens: 16 } } }
keyspaces:
  shop:
    replication: { class: SimpleStrategy, replication_factor: 3 }
    tables: { orders: { data_per_node: 400GiB, sstables: 40 } }
# `retry` stands for the operator who starts a failed join again.
variants:
  no-fault:
    timeline:
      - { at: 1s, do: bootstrap, node: n7 }
  reset:
    timeline:
      - { at: 1s, do: bootstrap, node: n7, retry: 30s }
      - { when: "n7 has received 80%", fault: reset, node: n7 }
  source-restart:
    timeline:
      - { at: 1s, do: bootstrap, node: n7, retry: 30s }
      - { when: "n7 has received 80%", fault: kill, node: n2, restart_after: 20s }
  joiner-restart:
    timeline:
      - { at: 1s, do: bootstrap, node: n7, retry: 30s }
      - { when: "n7 has received 80%", fault: kill, node: n7, restart_after: 20s }
vary:
  profile: [ringsim, "5.0"]
