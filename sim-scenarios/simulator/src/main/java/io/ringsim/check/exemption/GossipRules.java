package io.ringsim.check.exemption;

import io.ringsim.coordinator.PartitionId;
import io.ringsim.history.RingHistory;
import io.ringsim.operation.Decommission;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.verdict.RequestRef;
import io.ringsim.workload.Contact;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The rules of a ring whose topology is spread by gossip. A coordinator can complete a request on an outdated ring, and
 * a hint is delivered only to its original target, even if the key has moved to another replica.
 */
record GossipRules() implements ProtocolRules {
    /** The time after a range movement within which gossip has reported it to all nodes, if there is no fault. */
    private static final Duration AFTER_MOVE = Duration.ofSeconds(10);

    @Override
    public Collection<TokenRing> ringsAfter(RingView view) {
        return NaiveReplicas.ringAfterChanges(view).stream().toList();
    }

    @Override
    public RingView planningView(RingView first, RingView later) {
        return first;
    }

    @Override
    public Contact withRelevantViewAge(Contact contact) {
        return contact;
    }

    @Override
    public LateData lateData() {
        return new LateData(AFTER_MOVE, "outdated ring views");
    }

    @Override
    public Rule ruleAfterRestore() {
        return Rule.SINGLE_SOURCE;
    }

    @Override
    public Set<FailureCause> causesOfOutdatedRing() {
        return EnumSet.of(FailureCause.CANCELLED, FailureCause.NOT_A_REPLICA);
    }

    /** Excuses a read whose coordinator still considered a former replica to be a replica of the partition. */
    @Override
    public Optional<Exemption> excuseReadOnStaleView(RingHistory rings, RequestRef read, PartitionId partition) {
        var states = rings.timelines().statesSince(read.coordinator(), read.sent());
        if (states.isEmpty()) {
            return Optional.empty();
        }
        var believedRing = states.get(states.size() - 1).knowledge().view().ring();
        var replication = rings.replications().strategyAt(partition.table().keyspace(), read.sent());
        var usedReplicas = NaiveReplicas.replicas(
                replication, believedRing, partition.key().token());
        boolean isCurrent = rings.replicasAt(read.sent(), partition).containsAll(usedReplicas);
        return isCurrent ? Optional.empty() : Optional.of(ReadRules.staleViewExemption(read.coordinator()));
    }

    /**
     * Excuses a replica that the write's coordinator did not know as a replica. This can happen during a range
     * movement, because the first node to learn of a removal starts to stream at once. It can also happen after the
     * movement, if a fault has kept the gossip state from the coordinator.
     */
    @Override
    public Optional<Exemption> excuseWriteOnStaleView(ReplicaRules rules, AcknowledgedWrite write, NodeId replica) {
        if (write.sentTo().contains(replica)) {
            return Optional.empty();
        }
        var coordinator = write.coordinator().orElseThrow();
        boolean isDuringMove = !write.beganAfter(
                rules.lastMoveEnd(write, move -> move.startedAt().compareTo(write.ended()) <= 0));
        var rings = rules.history().rings();
        // After a later movement, the time at which the coordinator last learned of a change proves nothing.
        boolean hadNotLearned = write.beganAfter(rules.lastMoveEnd(write, any -> true))
                ? !write.beganAfter(rings.lastLearnedAt(coordinator))
                : wasUnknownReplica(rings, write, replica);
        return Rule.STALE_VIEW.when(
                isDuringMove || (hadNotLearned && rules.history().hadFault(rules.hintDeadline(write))),
                coordinator + " had not yet learned that " + replica + " is a replica");
    }

    /** Returns whether a node was a replica when a write began, but was missing from the coordinator's ring. */
    private static boolean wasUnknownReplica(RingHistory rings, AcknowledgedWrite write, NodeId replica) {
        var states = rings.timelines().statesSince(write.coordinator().orElseThrow(), write.began());
        return rings.replicasAt(write.began(), write.partition()).contains(replica)
                && !states.isEmpty()
                && !states.getLast().knowledge().view().ring().isMember(replica);
    }

    /**
     * Excuses a new replica that may have streamed the key from a source before that source received its hint. The hint
     * goes only to the source, so the new replica never gets the write.
     */
    @Override
    public Optional<Exemption> excuseHintForFormerReplica(ReplicaRules rules, AcknowledgedWrite write, NodeId replica) {
        boolean hasOwnHint = write.sentTo().contains(replica)
                && write.beganAfter(rules.lastMoveEnd(write, move -> !move.hasRequestType(Decommission.class)));
        return Rule.HINT_FOR_FORMER_REPLICA.when(
                rules.wasMoveDisturbed(write) && !hasOwnHint,
                replica + " streamed the key from a replica that may have missed writes");
    }

    @Override
    public boolean mayUseOldRing(RingHistory rings, TrackedOperation repair) {
        return repair.startedAt().compareTo(rings.lastLearnedAt(repair.node())) <= 0;
    }
}
