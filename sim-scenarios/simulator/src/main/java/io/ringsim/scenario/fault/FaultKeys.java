package io.ringsim.scenario.fault;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import java.time.Duration;
import java.util.Optional;

/** The keys that several faults share. */
final class FaultKeys {
    static final int COUNT_MAX = 1_000_000;

    /** The target node. A step with several nodes is split into one for each, before the fault is read. */
    static final FormKey<NodeId> NODE = FormKey.required("node", KeyType.NODE.withSchema("nodes"), "use node: n3");

    /** The time for which a fault lasts. */
    static final KeyType<Duration> DURATION = KeyType.TIME.withConstraint(
            time -> !time.isZero(), "the duration of a fault must be positive", "use for: 25s, or omit the key");

    static final FormKey<Optional<Duration>> FOR = FormKey.optional("for", DURATION);

    static final FormKey<Integer> FILES = FormKey.withDefault("files", KeyType.count(1, COUNT_MAX), 1);

    private FaultKeys() {}
}
