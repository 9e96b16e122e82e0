package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.Unavailable;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicatedRing;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The participants in Paxos for a partition: its natural and pending replicas, restricted to the coordinator's
 * datacenter at LOCAL_SERIAL.
 *
 * @param alive the live participants, which are contacted
 * @param quorum in Cassandra, a majority of the natural replicas, plus one for each pending replica
 * @param committed the replicas that must have the commit before the client's reply, at any commit level. A new replica
 *     gets the rows only by streaming, which may precede the commit.
 */
record PaxosPlan(
        ConsistencyLevel level, List<NodeId> alive, ConsistencyRequirement quorum, ConsistencyRequirement committed) {
    PaxosPlan {
        alive = List.copyOf(alive);
    }

    /** Creates the plan of Cassandra, in which each pending replica raises the quorum by one. */
    static PaxosPlan of(
            RingView view,
            Keyspace keyspace,
            Token token,
            ConsistencyLevel level,
            Location coordinatorLocation,
            Predicate<NodeId> isAlive) {
        var isParticipant = participantFilter(view, level, coordinatorLocation);
        var natural = keyspace.replication().replicas(view.ring(), token).stream()
                .filter(isParticipant)
                .toList();
        var pending = new ArrayList<>(view.writeTargets(keyspace.replication(), token));
        pending.removeAll(natural);
        pending.removeIf(isParticipant.negate());
        var participants = new ArrayList<>(natural);
        participants.addAll(pending);
        var quorum = ConsistencyRequirement.countAmong(natural.size() / 2 + 1 + pending.size(), participants);
        return new PaxosPlan(
                level,
                participants.stream().filter(isAlive).toList(),
                quorum,
                ConsistencyRequirement.countAmong(0, participants));
    }

    /** Creates a plan whose quorum is a majority of the current replicas, and of those after each change in progress. */
    static PaxosPlan inAllRings(
            RingView view,
            Keyspace keyspace,
            Token token,
            ConsistencyLevel level,
            Location coordinatorLocation,
            Predicate<NodeId> isAlive) {
        Function<ReplicatedRing, List<NodeId>> replicasIn = ring -> ring.replicas(token).stream()
                .filter(participantFilter(view, level, coordinatorLocation))
                .toList();
        var natural = replicasIn.apply(new ReplicatedRing(view.ring(), keyspace.replication()));
        var quorum = majorityOf(natural)
                .withFutureRings(
                        natural,
                        keyspace.replication(),
                        view.futureRings(keyspace),
                        replicasIn,
                        (ring, replicas) -> majorityOf(replicas));
        var participants = Stream.concat(natural.stream(), quorum.futureReplicas(natural).stream());
        return new PaxosPlan(level, participants.filter(isAlive).toList(), quorum, quorum);
    }

    private static Predicate<NodeId> participantFilter(
            RingView view, ConsistencyLevel level, Location coordinatorLocation) {
        return node -> level == ConsistencyLevel.SERIAL
                || view.location(node).datacenter().equals(coordinatorLocation.datacenter());
    }

    private static ConsistencyRequirement majorityOf(List<NodeId> replicas) {
        return ConsistencyRequirement.countAmong(replicas.size() / 2 + 1, replicas);
    }

    int required() {
        return quorum.required();
    }

    Optional<Unavailable> unavailable() {
        return quorum.unavailable(level, alive);
    }

    /** Returns the consistency level of the read between the prepare and propose phases. */
    ConsistencyLevel readLevel() {
        return level == ConsistencyLevel.SERIAL ? ConsistencyLevel.QUORUM : ConsistencyLevel.LOCAL_QUORUM;
    }
}
