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

/** What gossip excuses: a coordinator can complete a request on an obsolete ring, and a hint stays with its first replica. */
record GossipRules() implements ProtocolRules {
    /** The time after a range movement within which gossip has reported it to all nodes, if there is no fault. */
    private static final Duration AFTER_MOVE = Duration.ofSeconds(10);

    @Override
    public Collection<TokenRing> ringsAfter(RingView view) {
        return NaiveReplicas.after(view).stream().toList();
    }

    @Override
    public RingView plannedOn(RingView first, RingView later) {
        return first;
    }

    @Override
    public Contact withExcuses(Contact contact) {
        return contact;
    }

    @Override
    public LateData lateData() {
        return new LateData(AFTER_MOVE, "outdated ring views");
    }

    @Override
    public Rule afterRestore() {
        return Rule.SINGLE_SOURCE;
    }

    @Override
    public Set<FailureCause> causesOfOutdatedRing() {
        return EnumSet.of(FailureCause.CANCELLED, FailureCause.NOT_A_REPLICA);
    }

    /** The coordinator still used a former replica. */
    @Override
    public Optional<Exemption> staleView(RingHistory rings, RequestRef read, PartitionId partition) {
        var states = rings.timelines().statesSince(read.coordinator(), read.sent());
        if (states.isEmpty()) {
            return Optional.empty();
        }
        var believedRing = states.get(states.size() - 1).knowledge().view().ring();
        var replication = rings.replications().at(partition.table().keyspace(), read.sent());
        var used = NaiveReplicas.of(replication, believedRing, partition.key().token());
        boolean isCurrent = rings.replicasAt(read.sent(), partition).containsAll(used);
        return isCurrent ? Optional.empty() : Optional.of(ReadRules.staleView(read.coordinator()));
    }

    /**
     * The first node to learn of a removal streams at once, and a fault can keep a change from a coordinator even after that
     * change has ended.
     */
    @Override
    public Optional<Exemption> staleView(ReplicaRules rules, AcknowledgedWrite write, NodeId replica) {
        if (write.sentTo().contains(replica)) {
            return Optional.empty();
        }
        var coordinator = write.coordinator().orElseThrow();
        boolean isDuringMove =
                !write.isAfter(rules.lastMove(write, move -> move.started().compareTo(write.ended()) <= 0));
        boolean hadNotLearned = write.isAfter(rules.lastMove(write, any -> true))
                && rules.history().hadFault(rules.hintedAt(write))
                && !write.isAfter(rules.history().rings().lastLearned(coordinator));
        return Rule.STALE_VIEW.when(
                isDuringMove || hadNotLearned, coordinator + " had not yet learned that " + replica + " is a replica");
    }

    /** A node that streams from a replica before that gets its hint never gets the write. */
    @Override
    public Optional<Exemption> hintForFormerReplica(ReplicaRules rules, AcknowledgedWrite write, NodeId replica) {
        boolean hasOwnHint = write.sentTo().contains(replica)
                && write.isAfter(rules.lastMove(write, move -> !move.is(Decommission.class)));
        return Rule.HINT_FOR_FORMER_REPLICA.when(
                rules.wasMoveDisturbed(write) && !hasOwnHint,
                replica + " streamed the key from a replica that may have missed writes");
    }

    @Override
    public boolean mayUseOldRing(RingHistory rings, TrackedOperation repair) {
        return repair.started().compareTo(rings.lastLearned(repair.node())) <= 0;
    }
}
