package io.ringsim.check;

import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Replace;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that a replacement or removal has streamed each range of the dead node from half of its replicas, rounded up. Fewer
 * need not have every write that a quorum has acknowledged. A keyspace is exempt if the operation reports missing data.
 */
public final class RestoredRanges implements RingObserver {
    private final RingInspector ring;
    private final InvariantChecks invariants;

    /** The last ring in which an operation saw each dead node as a member. */
    private final Map<NodeId, RingKnowledge> lastRingWithNode = new TreeMap<>();

    private final Set<String> incompleteKeyspaces = new TreeSet<>();

    public RestoredRanges(RingInspector ring, InvariantChecks invariants) {
        this.ring = ring;
        this.invariants = invariants;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (!(event instanceof Node.OperationProgressed progress)
                || progress.request().dead().isEmpty()) {
            return;
        }
        var dead = progress.request().dead().orElseThrow();
        if (progress.event() instanceof Operation.Step step) {
            step.missing().forEach(data -> incompleteKeyspaces.add(data.keyspace()));
            ring.peek(ring.node(progress.node()))
                    .map(Node.State::knowledge)
                    .filter(knowledge -> knowledge.view().ring().isMember(dead))
                    .ifPresent(knowledge -> lastRingWithNode.put(dead, knowledge));
        } else if (progress.event() instanceof Operation.Ended ended
                && ended.outcome() instanceof Operation.Completed
                && lastRingWithNode.containsKey(dead)) {
            var before = Objects.requireNonNull(lastRingWithNode.remove(dead));
            var replacement = Optional.of(progress.node()).filter(any -> progress.request() instanceof Replace);
            ring.design().keyspaces().stream()
                    .filter(keyspace ->
                            before.keyspaces().contains(keyspace) && !incompleteKeyspaces.contains(keyspace.name()))
                    .forEach(keyspace -> checkSources(keyspace, before.view().ring(), dead, replacement));
        }
    }

    private void checkSources(Keyspace keyspace, TokenRing before, NodeId dead, Optional<NodeId> replacement) {
        var oldPlacement = NaiveReplicas.in(before);
        var newPlacement = NaiveReplicas.in(before.without(dead));
        var tally = new CheckTally();
        for (var token : before.tokens()) {
            var replicas = oldPlacement.of(keyspace.replication(), token);
            if (!replicas.contains(dead)) {
                continue;
            }
            var gaining = new ArrayList<>(newPlacement.of(keyspace.replication(), token));
            gaining.removeAll(replicas);
            int required = Math.min((replicas.size() + 1) / 2, replicas.size() - 1);
            for (var node : replacement.map(List::of).orElse(gaining)) {
                var sources = ring.streams().sources(keyspace.name(), token, node);
                tally.examined(1);
                if (sources.size() < required) {
                    tally.violation(Violation.of(
                            ViolationKind.TOO_FEW_SOURCES,
                            node + " streamed the range of " + keyspace.name() + " that ends at token " + token
                                    + " from " + sources + ", but needs " + required + " of its replicas " + replicas
                                    + " to replace " + dead,
                            node,
                            dead));
                }
            }
        }
        invariants.report(Check.SOURCES_ARE_ENOUGH, tally.result());
    }
}
