package io.ringsim.operation;

import static io.ringsim.operation.OperationKind.Effect.CONCURRENT;
import static io.ringsim.operation.OperationKind.Effect.JOINS;
import static io.ringsim.operation.OperationKind.Effect.LEAVES;
import static io.ringsim.operation.OperationKind.Effect.MAINTENANCE;
import static io.ringsim.operation.OperationKind.Effect.REASSIGNS_RANGES;
import static io.ringsim.operation.OperationKind.Effect.REFILLS_REPLICAS;
import static io.ringsim.operation.OperationKind.Effect.SKIPS_STREAMING;
import static io.ringsim.operation.OperationKind.Effect.STREAMS_GAINED_RANGES;
import static io.ringsim.operation.OperationKind.Effect.TARGETS_DEAD_NODE;

import io.ringsim.ring.Status;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The kinds of operations, with their gossip statuses and their effects. Plans, checks and the shrinker derive
 * most of their rules from the effects. CONTRIBUTING.md lists the others.
 */
@API(status = API.Status.INTERNAL)
public enum OperationKind {
    BOOTSTRAP(List.of(Status.BOOT, Status.NORMAL), JOINS, STREAMS_GAINED_RANGES),
    JOIN(List.of(Status.NORMAL), JOINS, SKIPS_STREAMING),
    REPLACE(List.of(Status.BOOT_REPLACE, Status.NORMAL), JOINS, STREAMS_GAINED_RANGES),
    DECOMMISSION(List.of(Status.LEAVING, Status.LEFT), LEAVES, STREAMS_GAINED_RANGES),
    REMOVE(List.of(Status.REMOVING, Status.REMOVED), LEAVES, STREAMS_GAINED_RANGES, TARGETS_DEAD_NODE),
    ASSASSINATE(List.of(Status.REMOVED), LEAVES, SKIPS_STREAMING, TARGETS_DEAD_NODE),
    MOVE(List.of(Status.MOVING, Status.NORMAL), REASSIGNS_RANGES, STREAMS_GAINED_RANGES),
    ALTER(List.of(), REASSIGNS_RANGES, SKIPS_STREAMING),
    REBUILD(List.of(), REFILLS_REPLICAS),
    STREAM_RANGES(List.of(), REFILLS_REPLICAS, MAINTENANCE),
    REPAIR(List.of(), REFILLS_REPLICAS, MAINTENANCE),
    CLEANUP(List.of(), MAINTENANCE),
    FLUSH(List.of(), MAINTENANCE),
    COMPACT(List.of(), MAINTENANCE, CONCURRENT),
    SNAPSHOT(List.of(), MAINTENANCE, CONCURRENT),
    CLEAR_SNAPSHOT(List.of(), MAINTENANCE, CONCURRENT),
    LOAD_SNAPSHOT(List.of(), MAINTENANCE),
    DRAIN(List.of(Status.SHUTDOWN)),
    UNSAFE_RECOVER(List.of()),
    /** An operator's drain, stop and start of a node. No {@link Request} has this kind. */
    RESTART(List.of()),
    /** An operator's repetition of a failed request. No {@link Request} has this kind. */
    RESUME(List.of()),

    /** The start of a node's process. No {@link Request} has this kind. */
    START(List.of());

    /**
     * A property of an operation. An operation that changes replica placement has either {@link #STREAMS_GAINED_RANGES} or
     * {@link #SKIPS_STREAMING}.
     */
    public enum Effect {
        /** The operation's node becomes a member. */
        JOINS,
        /** The operation's node stops being a member. */
        LEAVES,
        /** Any range can get other replicas, while the members stay the same. */
        REASSIGNS_RANGES,
        /** The nodes that gain ranges receive their data. */
        STREAMS_GAINED_RANGES,
        /** Nodes can gain ranges without receiving their data. */
        SKIPS_STREAMING,
        /** Ranges are streamed to nodes that already replicate them. */
        REFILLS_REPLICAS,
        /** The operation's node is dead, so another member runs the operation. */
        TARGETS_DEAD_NODE,
        /** The operation runs beside any other operation of the node, and reports only its outcome. */
        CONCURRENT,
        /** The operation does not disturb the ring, so the checks grant no exemption for it. */
        MAINTENANCE
    }

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
    final List<Status> statuses;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
    private final List<Effect> effects;

    OperationKind(List<Status> statuses, Effect... effects) {
        this.statuses = statuses;
        this.effects = List.of(effects);
    }

    /** Returns the kind whose {@link #toString} is the name. */
    public static Optional<OperationKind> findByName(String name) {
        return Stream.of(values()).filter(kind -> kind.toString().equals(name)).findFirst();
    }

    public boolean has(Effect effect) {
        return effects.contains(effect);
    }

    /** Like {@link #has(Effect)}, except that an alter streams if it goes through the metadata log. */
    public boolean has(Effect effect, TopologyProtocol protocol) {
        return (this == ALTER && protocol == TopologyProtocol.LOG)
                ? (effect == REASSIGNS_RANGES || effect == STREAMS_GAINED_RANGES)
                : has(effect);
    }

    /** Returns the name in plans, scenarios and reports. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
