package io.ringsim.check.availability;

import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request that has been sent.
 *
 * @param diskBusyNanos the busy time of each node's disk when the request was sent, in nanoseconds
 * @param round the request's part in the contention for its key; empty if the request does not use Paxos
 * @param isFinalRead whether the request is one of the reads with which the run verifies each key at its end
 */
record SentRequest(
        ObservedRequest request,
        NodeId coordinator,
        Duration began,
        Map<NodeId, Long> diskBusyNanos,
        Optional<Contention.Round> round,
        boolean isFinalRead) {
    SentRequest withVotes(List<Need> votes) {
        return new SentRequest(request.withVotes(votes), coordinator, began, diskBusyNanos, round, isFinalRead);
    }
}
