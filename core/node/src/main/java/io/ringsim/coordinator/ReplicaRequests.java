package io.ringsim.coordinator;

import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.coordinator.ReadCoordinator.Timing;
import io.ringsim.coordinator.Replicas.Answered;
import io.ringsim.coordinator.StorageMessage.Mutate;
import io.ringsim.data.Mutation;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends the read requests and repairs of one {@link ReadCoordinator}, matches the responses to them, and measures the
 * latency of the replicas. Not thread-safe.
 *
 * <p>As in Cassandra, each message to a peer has its own id, and only the first response to it counts. A late or
 * duplicate response is therefore never mistaken for that of a later round or repair. Each round of reads and each
 * round of repairs is a <em>phase</em>. The response to a request of an earlier phase is only timed.
 */
final class ReplicaRequests {
    private enum RequestType {
        READ,
        REPAIR
    }

    /**
     * A read request or a repair that a replica has not responded to yet.
     *
     * @param phase the phase in which the request was sent
     */
    private record Awaited(NodeId replica, long id, RequestType type, int phase, long sentAtNanos) {
        boolean isRead() {
            return type == RequestType.READ;
        }
    }

    private final ActorContext<Replicas.Event> context;
    private final ReadCoordinator.Setup setup;
    private final Clock clock;
    private final List<Awaited> awaited = new ArrayList<>();
    private final List<Timing> timings = new ArrayList<>();
    private int phase;
    private int remoteMessagesSent;

    ReplicaRequests(ActorContext<Replicas.Event> context, ReadCoordinator.Setup setup) {
        this.context = context;
        this.setup = setup;
        this.clock = setup.client().clock();
    }

    void startPhase() {
        phase++;
    }

    void sendRead(NodeId replica, ReadRound round) {
        long id = registerRequest(replica, RequestType.READ);
        setup.replicas().sendRequest(context, replica, round.request(id));
    }

    void sendRepair(NodeId replica, Mutation mutation) {
        long id = registerRequest(replica, RequestType.REPAIR);
        // The repair is as old as the read, because its data may have been deleted since.
        var readStart =
                clock.instant().minusNanos(clock.nanos() - setup.client().startNanos());
        setup.replicas().sendRequest(context, replica, new Mutate(id, mutation.datedAt(readStart.getEpochSecond())));
    }

    /** Records that the read awaits a response from the replica, and returns the id for the request. */
    private long registerRequest(NodeId replica, RequestType type) {
        long id = setup.id();
        if (isLocal(replica)) {
            // The local store responds exactly once, so it needs only one id for reads and one for writes.
            id += type == RequestType.READ ? 0 : 1;
        } else {
            id += remoteMessagesSent % ClientRequests.IDS_PER_REQUEST;
            remoteMessagesSent++;
        }
        awaited.add(new Awaited(replica, id, type, phase, clock.nanos()));
        return id;
    }

    /** Records a response, and returns whether it is the first one to a message of the current phase. */
    boolean acceptResponse(Answered answered) {
        for (int i = 0; i < awaited.size(); i++) {
            var message = awaited.get(i);
            if (message.id() == answered.answer().id() && message.replica().equals(answered.replica())) {
                awaited.remove(i);
                recordTiming(message, /* hasResponded= */ true);
                return message.phase() == phase;
            }
        }
        return false;
    }

    /**
     * Returns whether the replica is the local one and has not responded to an earlier read request. Local reads
     * share one id, so the store must not get a second read request in the meantime.
     */
    boolean isLocalReadPending(NodeId replica) {
        return isLocal(replica)
                && !awaited.isEmpty()
                && awaited.stream().anyMatch(late -> late.isRead() && isLocal(late.replica()));
    }

    /** Returns the replica of each read request that has no response yet, in any phase. */
    List<NodeId> replicasWithPendingRead() {
        return awaited.stream().filter(Awaited::isRead).map(Awaited::replica).toList();
    }

    boolean isAwaitingResponse() {
        return !awaited.isEmpty();
    }

    void stopAwaitingRepairs() {
        awaited.removeIf(message -> !message.isRead());
    }

    /** Times the read requests that have no response, and returns all timings. Called once, when the actor stops. */
    List<Timing> finishTimings() {
        awaited.forEach(message -> recordTiming(message, /* hasResponded= */ false));
        return List.copyOf(timings);
    }

    private void recordTiming(Awaited message, boolean hasResponded) {
        if (message.isRead()) {
            timings.add(new Timing(message.replica(), clock.nanos() - message.sentAtNanos(), hasResponded));
        }
    }

    private boolean isLocal(NodeId replica) {
        return replica.equals(setup.replicas().self());
    }
}
