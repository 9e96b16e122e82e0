package io.ringsim.check.exemption;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.hardware.DiskFaultHistory;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Replace;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.WorkloadRequest;
import io.ringsim.workload.WorkloadRequest.Write;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides why one replica may legitimately lack one acknowledged write. Each method returns the reason, or empty if the
 * replica must have the write. Rejected operations exempt nothing, and range movements exempt only the replicas that
 * they gave a key to.
 */
public final class WriteExemptions {
    /** The time within which a write times out after the default 2 s, and its coordinator stores the hints. */
    private static final Duration HINT_DELAY = Duration.ofSeconds(5);

    private static final Duration DEFAULT_TIMEOUT =
            CoordinatorSettings.defaults().writeRequestTimeout();

    private final RunningRing ring;
    private final RunningWorkload clients;
    private final TokenRing members;
    private final List<RingOperation> moves;
    private final Duration lastMove;
    private final UnfinishedRefills refills;
    /** Whether a coordinator can complete a write on an obsolete ring, which it can only if the ring comes from gossip. */
    private final boolean mayBeStale;

    private final BiPredicate<Partition, Write> contains;
    private final List<NaiveReplicas> placements;
    private final Map<Integer, List<List<NodeId>>> replicaHistories = new TreeMap<>();

    /**
     * Creates the exemptions of a workload that has stopped.
     *
     * @param contains tests whether a replica's copy of a key has a write
     */
    public WriteExemptions(
            RunningRing ring, RunningWorkload clients, TokenRing members, BiPredicate<Partition, Write> contains) {
        this.contains = contains;
        this.ring = ring;
        this.clients = clients;
        this.members = members;
        this.moves = ring.operations().stream()
                .filter(operation -> operation.isBegun()
                        && operation.movesRanges()
                        && operation.concerns(clients.table().table().keyspace()))
                .toList();
        this.lastMove = lastEnd(moves::contains);
        this.refills = UnfinishedRefills.of(ring);
        this.mayBeStale = !ring.settings().operations().isTopologyLogged();
        this.placements = clients.rings().stream().map(NaiveReplicas::in).toList();
    }

    /**
     * Returns why neither the write itself, nor a hint, nor streaming need have reached the replica.
     *
     * @param firstFault the start of the first fault other than a permanent crash
     * @param hasOnlyCrashes whether all messages between running nodes were delivered
     */
    public Optional<String> fromDelivery(
            Attempt write, NodeId replica, Optional<Duration> firstFault, boolean hasOnlyCrashes) {
        var hinted = hintedAt(write);
        if (!ring.settings().requests().hints().coversRejections()
                && disk(replica).wasFull(ago(write.began()), ago(hinted))) {
            return Optional.of("the disk of " + replica + " was full, and a rejected write gets no hint");
        }
        if (mayHaveLost(replica, write)) {
            return Optional.of(unsynced(replica));
        }
        var window = ring.settings().requests().hints().window();
        if (isAtOrBefore(firstFault, ring.now().minus(window)) && !clients.wasResponsiveSince(replica, Duration.ZERO)) {
            var repair = refills.ofKey(
                    replicaHistory(write).stream().flatMap(List::stream).toList(), write.began());
            if (repair.isPresent()) {
                return Optional.of("the hint window had passed, and " + repair.get());
            }
        }
        boolean isBeforeFaults = !isAtOrBefore(firstFault, hinted) && clients.wereAllHealthyUntil(hinted);
        if (!isBeforeFaults && !clients.isAcknowledgedBy(write, replica) && hadHintsDisabled(write)) {
            return Optional.of("hinted handoff was disabled");
        }
        boolean wereMovesUndisturbed = !isAtOrBefore(firstFault, lastMove);
        boolean survivesDecommission = hasOnlyCrashes
                && isAfter(write, lastEnd(move -> moves.contains(move) && !move.is(Decommission.class)))
                && ring.nodes().stream().noneMatch(node -> hadPowerLoss(node.id(), write.began(), ring.now()));
        boolean isKnown = write.wasKnownReplica(replica);
        if (isAfter(write, lastMove)) {
            if (mayBeStale
                    && !isKnown
                    && !isBeforeFaults
                    && !isAfter(write, clients.knowsTheRingSince(write.coordinator()))) {
                return Optional.of(unknown(write, replica));
            }
        } else if (mayBeStale && !isKnown && overlapsMove(write)) {
            // as in Cassandra, the first node to learn of a removal streams at once
            return Optional.of(unknown(write, replica));
        } else if (!(isBeforeFaults || wereMovesUndisturbed || (isKnown && survivesDecommission))) {
            boolean hasStreamed = !isKnown || !wasReplicaSince(write, replica);
            var gap = hasStreamed ? gapOfSource(write, replica) : Optional.<String>empty();
            if (gap.isPresent()) {
                return gap;
            }
            if (hasLeft(write.coordinator(), write)) {
                return Optional.of(write.coordinator() + " left the ring during faults, and may have lost its hints");
            }
        }
        return isBeforeFaults || !clients.hasStoppedSince(write.coordinator(), write.began()) || isHintOnDisk(write)
                ? Optional.empty()
                : Optional.of(write.coordinator() + " stopped before its hints were durable");
    }

    /**
     * Returns why a node that streamed the key need not have received the write. If the ring comes from the metadata log, the
     * source had the write, or the node got a copy of the source's hint.
     */
    private Optional<String> gapOfSource(Attempt write, NodeId replica) {
        if (mayBeStale) {
            return Optional.of(replica + " streamed the key from a replica that may have missed writes");
        }
        if (clients.wasReportedMissing(key(write.request()), write.began())
                || !isAfter(write, lastEnd(move -> moves.contains(move) && move.has(Effect.SKIPS_STREAMING)))) {
            return Optional.of(replica + " gained the key without streaming it from enough replicas");
        }
        return replicaHistory(write).stream()
                .flatMap(List::stream)
                .distinct()
                .flatMap(source -> mayHaveLost(source, write)
                        ? Stream.of(unsynced(source))
                        : !isAfter(write, lastReplacement(source)) && !isOnQuorum(write)
                                ? Stream.of("the disk of " + source + " was replaced, and no quorum had the write")
                                : Stream.empty())
                .findFirst();
    }

    private static boolean isOnQuorum(Attempt write) {
        var level = write.request().level();
        return level == ConsistencyLevel.QUORUM
                || level == ConsistencyLevel.EACH_QUORUM
                || level == ConsistencyLevel.ALL;
    }

    /** Returns whether the node had the write when it lost power, and may not have synced it. */
    private boolean mayHaveLost(NodeId node, Attempt write) {
        var received = clients.isAcknowledgedBy(write, node) ? write.ended() : ring.now();
        return mayHaveLost(node, (Write) write.request(), write.began(), received);
    }

    private boolean mayHaveLost(NodeId node, Write write, Duration receivedFrom, Duration receivedUntil) {
        return clients.powerLosses(node, receivedFrom, receivedUntil)
                .map(loss -> loss.copies().get(key(write)))
                .anyMatch(copy -> copy == null || contains.test(copy, write));
    }

    private boolean hadPowerLoss(NodeId node, Duration from, Duration until) {
        return clients.powerLosses(node, from, until).findAny().isPresent();
    }

    private Key key(WorkloadRequest request) {
        return clients.table().keys().get(request.key());
    }

    /** Returns whether the coordinator had time to store a hint, and is still a member with the same disk. */
    private boolean isHintOnDisk(Attempt write) {
        var node = ring.node(write.coordinator());
        var hinted = hintedAt(write);
        return clients.wasResponsive(node.id(), write.began(), hinted)
                && !hadPowerLoss(node.id(), write.began(), hinted)
                && !disk(node.id()).hadFault(ago(hinted))
                && node.isRunning()
                && !hasLeft(node.id(), write)
                && isAfter(write, lastReplacement(node.id()));
    }

    private Duration hintedAt(Attempt write) {
        var timeout = ring.node(write.coordinator())
                .tuningAt(write.began())
                .requests()
                .writeRequestTimeout();
        var longer = timeout.minus(DEFAULT_TIMEOUT);
        return write.ended().plus(HINT_DELAY).plus(longer.isNegative() ? Duration.ZERO : longer);
    }

    /** A coordinator that leaves the ring transfers its hints to another node. */
    private boolean hadHintsDisabled(Attempt write) {
        var coordinator = ring.node(write.coordinator());
        return coordinator.isPresent()
                ? hadHintsDisabled(coordinator, write.began(), hintedAt(write))
                : ring.nodes().stream().anyMatch(node -> hadHintsDisabled(node, write.began(), ring.now()));
    }

    private static boolean hadHintsDisabled(RingNode node, Duration from, Duration until) {
        return node.tunings(from, until).values().stream()
                .anyMatch(tuning -> tuning.requests().hints().window().isZero());
    }

    private boolean hasLeft(NodeId coordinator, Attempt write) {
        return !members.isMember(coordinator)
                || !isAfter(
                        write,
                        lastEnd(move -> move.isBegun()
                                && move.is(Decommission.class)
                                && move.node().equals(coordinator)));
    }

    private boolean overlapsMove(Attempt write) {
        return moves.stream()
                .anyMatch(move -> move.started().compareTo(write.ended()) <= 0
                        && !isAfter(write, move.ended().orElseGet(ring::now)));
    }

    /** Returns why a replica may have lost a write that it acknowledged. */
    public Optional<String> fromDurability(Attempt write, NodeId replica) {
        if (mayHaveLost(replica, write)) {
            return Optional.of(unsynced(replica));
        }
        if (!isAfter(write, lastReplacement(replica))) {
            return Optional.of("the disk of " + replica + " was replaced");
        }
        var cleaned = lastEnd(operation -> operation.isBegun()
                && operation.is(Cleanup.class)
                && operation.node().equals(replica));
        var token = key(write.request()).token();
        boolean isDiscarded = ring.node(replica)
                .discards()
                .discardedSince(write.began(), clients.table().table().keyspace(), token);
        return (isAfter(write, cleaned) && !isDiscarded) || wasAlwaysReplica(write, replica)
                ? Optional.empty()
                : Optional.of(replica + " was cleaned up, and was not a replica of the key throughout");
    }

    /** Returns why a repair that began after a write need not have brought the write to the replica. */
    public Optional<String> fromRepair(Attempt write, NodeId replica, RingOperation repair) {
        var history = replicaHistory(write);
        boolean hasMoved = !history.stream().flatMap(List::stream).allMatch(node -> wasAlwaysReplica(write, node));
        if (hasMoved
                && (repair.started().compareTo(lastMove) <= 0
                        || (mayBeStale && repair.started().compareTo(clients.knowsTheRingSince(repair.node())) <= 0))) {
            return Optional.of("the replicas of the key changed after the repair began");
        }
        if (!write.replicas().isEmpty() && write.replicas().stream().allMatch(node -> hasDiedSince(write, node))) {
            return Optional.of("every replica that acknowledged the write died for good");
        }
        if (mayHaveLost(
                replica,
                (Write) write.request(),
                repair.started(),
                repair.ended().orElseThrow())) {
            return Optional.of(unsynced(replica));
        }
        boolean isKept = write.replicas().stream()
                .anyMatch(node -> clients.isAcknowledgedBy(write, node)
                        && wasAlwaysReplica(write, node)
                        && !mayHaveLost(node, write));
        return write.replicas().stream()
                .filter(node -> !isKept && mayHaveLost(node, write))
                .findFirst()
                .map(WriteExemptions::unsynced);
    }

    private boolean hasDiedSince(Attempt write, NodeId node) {
        return !isAfter(
                write,
                lastEnd(operation -> operation.isBegun() && operation.dead().equals(Optional.of(node))));
    }

    /** Returns why the batchlog need not have completed a batch. Its copies are on any two peers of the coordinator. */
    public Optional<String> fromAtomicity(Attempt batch, List<Write> parts) {
        var departed =
                lastEnd(move -> moves.contains(move) && (move.dead().isPresent() || move.is(Decommission.class)));
        if (!isAfter(batch, departed)) {
            return Optional.of("a node that may have held the batchlog left the ring or was replaced");
        }
        for (var node : ring.nodes()) {
            if (hadHintsDisabled(node, batch.began(), ring.now())) {
                return Optional.of("hinted handoff was disabled");
            }
            if (hadPowerLoss(node.id(), batch.began(), hintedAt(batch))
                    || parts.stream().anyMatch(part -> mayHaveLost(node.id(), part, batch.began(), ring.now()))) {
                return Optional.of(unsynced(node.id()));
            }
            if (!node.isRunning()
                    && !node.id().equals(batch.coordinator())
                    && (members.isMember(node.id()) || !clients.wasResponsiveSince(node.id(), batch.began()))) {
                return Optional.of(node.id() + " may hold the batchlog, and is down");
            }
        }
        return Optional.empty();
    }

    /** Returns whether the node replicated the write's key in every ring of the run, on the same disk. */
    private boolean wasAlwaysReplica(Attempt write, NodeId node) {
        return lastReplacement(node).isNegative()
                && replicaHistory(write).stream().allMatch(replicas -> replicas.contains(node));
    }

    /** Returns whether the node has replicated the write's key ever since the write began, on the same disk. */
    private boolean wasReplicaSince(Attempt write, NodeId node) {
        return isAfter(write, lastReplacement(node))
                && replicaHistory(write).stream()
                        .skip(clients.ringAt(write.began()))
                        .allMatch(replicas -> replicas.contains(node));
    }

    /** Returns the replicas of the write's key in each ring of the run. */
    private List<List<NodeId>> replicaHistory(Attempt write) {
        return replicaHistories.computeIfAbsent(
                write.request().key(),
                key -> placements.stream()
                        .map(placement -> placement.of(
                                clients.table().replication(),
                                clients.table().keys().get(key).token()))
                        .toList());
    }

    /** Includes rejected replacements: a node that replaces itself has lost its disk before it asks. */
    private Duration lastReplacement(NodeId node) {
        return lastEnd(
                operation -> operation.is(Replace.class) && operation.node().equals(node));
    }

    /** Returns the time at which the last matching operation ended, or a negative time if there is none. */
    private Duration lastEnd(Predicate<RingOperation> filter) {
        var last = Duration.ofNanos(-1);
        for (var operation : ring.operations()) {
            if (filter.test(operation)) {
                var end = operation.ended().orElseGet(ring::now);
                last = end.compareTo(last) > 0 ? end : last;
            }
        }
        return last;
    }

    private DiskFaultHistory disk(NodeId node) {
        return ((RowsNodeDisk) ring.node(node).disk()).faultHistory();
    }

    private Duration ago(Duration time) {
        return ring.now().minus(time);
    }

    private static boolean isAfter(Attempt write, Duration time) {
        return write.began().compareTo(time) > 0;
    }

    private static boolean isAtOrBefore(Optional<Duration> event, Duration time) {
        return event.filter(at -> at.compareTo(time) <= 0).isPresent();
    }

    private static String unsynced(NodeId node) {
        return node + " crashed before the periodic sync of its commit log";
    }

    private static String unknown(Attempt write, NodeId replica) {
        return write.coordinator() + " had not yet learned that " + replica + " is a replica";
    }
}
