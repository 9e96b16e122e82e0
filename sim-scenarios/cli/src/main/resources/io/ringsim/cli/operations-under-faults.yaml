# The definition of the suites operations-under-faults and more-operations-under-faults.
# A cell takes one entry of each axis, and is named after them: bootstrap-crash-peer-rows. Its scenario is the text below.
# Each $variable comes from the cell's rule, its outcome, its entries of the axes or the top level, in this order.
scenario: |
  ringsim: 1
  name: $cell
  description: $operation $mover with $table, and the fault $kind at $node. $result
  ring: { datacenters: { dc1: { nodes: $nodes, num_tokens: $tokens, tokens: even } } }
  keyspaces:
    shop:
      replication: { class: SimpleStrategy, replication_factor: $replicas }
      tables: { orders: $data, items: $data } # so that a session has several files
  model: { ring_delay: 5s, replace_delay: 5s, stream_throughput_outbound: $throttle }
  $workload
  timeline:
  $preparation  - { at: 30s, name: change, do: $operation, $arguments$retry }
    - { $trigger, fault: $fault }
  expect:
  $expect
  limits: { virtual: 1h, events: 5M }
nodes: 4
tokens: 4
replicas: 3
peer: n2
preparation: ""
retry: ""
trigger: 'when: "$node streams"'

axes:
  operation:
    bootstrap: { suite: operations-under-faults, operation: bootstrap, mover: n5, subject: n5, arguments: "node: n5" }
    decommission: { suite: operations-under-faults, operation: decommission, mover: n4, subject: n4, arguments: "node: n4" }
    replace:
      { suite: more-operations-under-faults, operation: replace, mover: n6, subject: n6, arguments: "node: n6, dead: n5",
        nodes: 5, preparation: "  - { at: 1s, fault: crash, node: n5 }\n" }
    remove: # the coordinator stands for the moving node
      { suite: more-operations-under-faults, operation: remove, mover: n1, subject: n5, arguments: "node: n5, by: n1",
        nodes: 5, preparation: "  - { at: 1s, fault: crash, node: n5 }\n" }
    move:
      { suite: more-operations-under-faults, operation: move, mover: n4, subject: n4,
        arguments: "node: n4, token: -7000000000000000000", tokens: 1, peer: n3 }
    rebuild: { suite: more-operations-under-faults, operation: rebuild, mover: n4, subject: n4, arguments: "node: n4" }
  fault:
    crash: { kind: crash, fault: "crash, node: $node, restart_after: 20s" }
    kill: { kind: kill, fault: "kill, node: $node, restart_after: 20s" }
    stop: {}
    lose-disk: { kind: lose-disk, fault: "lose-disk, node: $node" }
    wrong-directory: {}
    start: {}
    heal: {}
    pause: { kind: pause, fault: "pause, node: $node, for: 1m" }
    partition: { kind: partition, fault: "partition, between: [$node, all], for: 1m" }
    hold: { kind: hold, fault: "hold, between: [$node, all], for: 1m" }
    loss: { kind: loss, fault: "loss, rate: 95%, between: [$node, all], for: 1m" }
    delay: { kind: delay, fault: "delay, latency: 15s, between: [$node, all], for: 1m" }
    reorder: {}
    duplicate: {}
    corrupt-message: { kind: corrupt-message, fault: "corrupt-message, rate: 100%, between: [$node, all], for: 1m" }
    bandwidth: { kind: bandwidth, fault: "bandwidth, node: $node, rate: $slow, for: 1m" }
    reset: { kind: reset, fault: "reset, node: $node" }
    corrupt-file: { kind: corrupt-file, fault: "corrupt-file, node: $node", trigger: "with: change" }
    bit-rot: { kind: bit-rot, fault: "bit-rot, node: $node, files: 100", trigger: "at: 5s" }
    slow-disk: { kind: slow-disk, fault: "slow-disk, node: $node, rate: $slow, for: 1m" }
    stuck-disk: { kind: stuck-disk, fault: "stuck-disk, node: $node, for: 1m" }
    stuck-disk-crash: { kind: stuck-disk-crash, fault: "stuck-disk-crash, node: $node, for: 20s" }
    disk-full: { kind: disk-full, fault: "disk-full, node: $node, for: 1m" }
    wrong-clock: {}
  target:
    mover: { node: $mover }
    peer: { node: $peer }
  table:
    rows:
      table: rows
      data: "{ rows: 60, row: 1KiB }"
      throttle: 6KiB/s
      slow: 200B/s
      workload: "workload: { clients: 2, rate: 2/s, mix: { writes: 50%, scans: 50% }, keys: { count: 20 }, value: 30B, for: 45s }"
    sizes:
      table: a size-only table
      data: "{ data_per_node: 16MiB }"
      throttle: 4MiB/s
      slow: 32KiB/s
      workload: "# A size-only table has no clients."

# Each outcome has an expectation that fails without the fault. Undisturbed, each operation takes less than 30s.
completes: "  - { operation: $operation $subject, outcome: completed }"
fails: "  - { operation: $operation $subject, outcome: failed, at_fault: $node }"
outcomes:
  delayed:
    result: The operation is delayed, and completes.
    expect: "$completes\n  - { metric: step.change.duration, min: 40s }"
  resent:
    result: The file is sent again, and the operation completes.
    expect: "$completes\n  - { retries: { min: 1, max: 1 } }"
  resumed:
    result: A session breaks, and its successor completes the operation.
    expect: "$completes\n  - { metric: failed_sessions, min: 1 }"
  retried:
    result: The operation fails, and a retry completes it.
    retry: ", retry: 20s"
    expect: "$fails\n$completes"
  received:
    result: The damaged node only receives, so the operation completes. A repair then fills its lost ranges.
    preparation: "  - { at: 90s, do: repair, node: $node }\n  - { when: \"$node reaches ranges-filled\", do: flush, node: $node, retry: 20s }\n"
    expect: $completes
  incomplete:
    result: The damaged node streams what it can read. A repair then fills the other ranges.
    retry: ", retry: 20s"
    expect: "  - { operation: $operation $subject, outcome: incomplete }"
  failed:
    result: The fault has no end, so the operation fails.
    expect: $fails

# The first pattern that matches the name of a cell decides.
cells:
  ".*-(start|heal)-.*": { excluded: The step ends faults. }
  ".*-(stop|wrong-directory)-.*": { excluded: "Only whole hosts have this fault, and the suite host-regressions covers it." }
  ".*-(reorder|duplicate)-.*": { excluded: TCP delivers the bytes of a session once and in order. }
  ".*-wrong-clock-.*": { excluded: No step of an operation depends on the wall clock. }
  ".*-bit-rot-.*-sizes": { excluded: A size-only table has no stored bytes. }
  "(bootstrap|replace)-bit-rot-mover-.*": { excluded: A new node reads none of its SSTables while it joins. }
  "(bootstrap|replace|rebuild)-corrupt-file-mover-.*|decommission-corrupt-file-peer-.*": { excluded: The node sends no file. }
  "rebuild-disk-full-peer-.*": { excluded: "The node only sends, and a rebuild does not change the metadata log." }
  "(bootstrap|replace|move)-disk-full-peer-sizes|decommission-disk-full-mover-sizes":
    { excluded: "The node only sends, and without rows its disk does not store the metadata log." }
  "decommission-bit-rot-peer-.*|rebuild-bit-rot-mover-.*": { outcome: received }
  # With a dead and a corrupt replica, a repair needs a factor of 4: two healthy replicas then have every write of a quorum.
  "(replace|remove)-bit-rot-.*": { outcome: incomplete, replicas: 4 }
  ".*-corrupt-file-.*": { outcome: resent }
  ".*-lose-disk-.*": { outcome: failed }
  ".*-reset-.*|.*-(crash|kill)-peer-.*": { outcome: resumed }
  ".*-(crash|kill|corrupt-message|disk-full|bit-rot)-.*": { outcome: retried }
  ".*-(pause|partition|hold|loss|delay|bandwidth|slow-disk|stuck-disk)-.*": { outcome: delayed }
