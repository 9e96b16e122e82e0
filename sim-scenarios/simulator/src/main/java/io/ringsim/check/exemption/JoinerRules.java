package io.ringsim.check.exemption;

import io.ringsim.history.RunHistory;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule {@link Rule#EVICTED_JOINER}. With gossip, a coordinator evicts a silent joining node, and ignores it during a
 * quarantine. That can outlast the join, and the node gets none of the coordinator's writes meanwhile.
 */
record JoinerRules(RunHistory history) {
    /** Returns why any current replica may lack a write, if the scenario accepts documented data loss. */
    Optional<Exemption> excuseMissedWrite(AcknowledgedWrite write) {
        if (!history.allowsDocumentedLoss()) {
            return Optional.empty();
        }
        return history.rings().replicas(write.partition()).stream()
                .flatMap(replica -> findEviction(write, replica).stream())
                .findFirst();
    }

    /** Returns an exemption if a replica had begun to stream, and the write's coordinator did not know it. */
    Optional<Exemption> findEviction(AcknowledgedWrite write, NodeId replica) {
        boolean isLogged = history.ring().settings().operations().topologyProtocol() == TopologyProtocol.LOG;
        if (isLogged || write.coordinator().isEmpty() || write.sentTo().contains(replica)) {
            return Optional.empty();
        }
        return history.lastStreamingOperation(write.partition(), replica)
                .filter(join -> join.hasEffect(Effect.JOINS))
                .filter(join ->
                        join.progress().startedAt().filter(write::beganAfter).isPresent())
                .flatMap(join -> join.endedAt().filter(write::beganAfter).isPresent()
                        ? afterJoin(write, replica, join)
                        : duringJoin(write, replica));
    }

    private Optional<Exemption> duringJoin(AcknowledgedWrite write, NodeId replica) {
        var coordinator = write.coordinator().orElseThrow();
        return Rule.EVICTED_JOINER.when(
                knowledgeOf(coordinator, replica, write.began(), write.ended()).anyMatch(knows -> !knows),
                coordinator + " did not know " + replica + " while it streamed (CASSANDRA-15439); run repair");
    }

    /** Unless the scenario accepts losses, such a write is left to {@link Rule#STALE_VIEW}. */
    private Optional<Exemption> afterJoin(AcknowledgedWrite write, NodeId replica, TrackedOperation join) {
        var coordinator = write.coordinator().orElseThrow();
        var joinedAt = join.endedAt().orElseThrow();
        var knowledge =
                knowledgeOf(coordinator, replica, joinedAt, write.began()).toList();
        boolean hasNeverKnown = !knowledge.isEmpty() && !knowledge.contains(true);
        boolean isInQuarantine = join.isCompleted() && hasNeverKnown && !write.beganAfter(latestDiscovery(joinedAt));
        return Rule.EVICTED_JOINER.when(
                isInQuarantine && history.allowsDocumentedLoss(),
                coordinator + " still did not know " + replica + " after its join (CASSANDRA-15439)");
    }

    /** Returns when all nodes must know a node that has joined. A timed fault before then postpones it. */
    private Duration latestDiscovery(Duration joinedAt) {
        var quarantine = history.ring().maxQuarantine();
        var deadline = joinedAt.plus(quarantine);
        for (var fault : history.faults().all()) {
            if (!fault.isEndless() && fault.overlaps(deadline.minus(quarantine), deadline)) {
                deadline = fault.endedAt().plus(quarantine);
            }
        }
        return deadline;
    }

    /** Returns, for each state of a node between two times, whether it knew a peer. */
    private Stream<Boolean> knowledgeOf(NodeId node, NodeId peer, Duration from, Duration until) {
        return history.rings().timelines().statesBetween(node, from, until).stream()
                .map(state -> state.knowledge().view().knows(peer));
    }
}
