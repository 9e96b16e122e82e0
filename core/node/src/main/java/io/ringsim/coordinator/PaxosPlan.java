package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.Unavailable;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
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

    static PaxosPlan of(
            RingView view,
            Keyspace keyspace,
            Token token,
            ConsistencyLevel level,
            Location coordinatorLocation,
            Predicate<NodeId> isAlive) {
        var counts = participants(view, level, coordinatorLocation);
        var natural = keyspace.replication().replicas(view.ring(), token).stream()
                .filter(counts)
                .toList();
        var pending = new ArrayList<>(view.writeTargets(keyspace.replication(), token));
        pending.removeAll(natural);
        pending.removeIf(counts.negate());
        var participants = new ArrayList<>(natural);
        participants.addAll(pending);
        var quorum = requiring(natural.size() / 2 + 1 + pending.size(), participants);
        return new PaxosPlan(level, participants.stream().filter(isAlive).toList(), quorum, requiring(0, participants));
    }

    /** Creates a plan whose quorum is a majority of the current replicas, and of those after each change in progress. */
    static PaxosPlan inAllRings(
            RingView view,
            Keyspace keyspace,
            Token token,
            ConsistencyLevel level,
            Location coordinatorLocation,
            Predicate<NodeId> isAlive) {
        Function<TokenRing, List<NodeId>> replicasIn = ring -> keyspace.replication().replicas(ring, token).stream()
                .filter(participants(view, level, coordinatorLocation))
                .toList();
        var natural = replicasIn.apply(view.ring());
        var quorum = majorityOf(natural)
                .andAfter(natural, view.futureRings().values(), replicasIn, (ring, replicas) -> majorityOf(replicas));
        var participants = Stream.concat(natural.stream(), quorum.futureReplicas(natural).stream());
        return new PaxosPlan(level, participants.filter(isAlive).toList(), quorum, quorum);
    }

    private static Predicate<NodeId> participants(RingView view, ConsistencyLevel level, Location coordinatorLocation) {
        return node -> level == ConsistencyLevel.SERIAL
                || view.location(node).datacenter().equals(coordinatorLocation.datacenter());
    }

    private static ConsistencyRequirement majorityOf(List<NodeId> replicas) {
        return requiring(replicas.size() / 2 + 1, replicas);
    }

    private static ConsistencyRequirement requiring(int count, List<NodeId> among) {
        return new ConsistencyRequirement(List.of(new ConsistencyRequirement.Part(count, among)));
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
