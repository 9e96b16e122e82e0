package io.ringsim.check;

import io.ringsim.node.Node;
import io.ringsim.operation.Assassinate;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that a replacement or removal has streamed each range of the dead node from half of its replicas, rounded up. A
 * smaller set of sources might miss a write that a quorum has acknowledged. A keyspace is exempt if the operation reports missing data.
 */
public final class RestoredRanges implements RingObserver {
    private final RingInspector ring;
    private final InvariantChecks invariants;

    /** The last ring in which an operation saw each dead node as a member. */
    private final Map<NodeId, RingKnowledge> lastRingWithNode = new TreeMap<>();

    /** The first ring without each assassinated node. Other nodes may join and leave while an assassination sleeps. */
    private final Map<NodeId, TokenRing> firstRingWithoutNode = new TreeMap<>();

    /** For each dead node, the keyspaces of which its replacement or removal has reported missing data. */
    private final Map<NodeId, Set<String>> incompleteKeyspaces = new TreeMap<>();

    public RestoredRanges(RingInspector ring, InvariantChecks invariants) {
        this.ring = ring;
        this.invariants = invariants;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (!(event instanceof Node.OperationProgressed progress)
                || progress.request().deadNode().isEmpty()) {
            return;
        }
        var dead = progress.request().deadNode().orElseThrow();
        if (progress.event() instanceof Operation.Step step) {
            step.missing().forEach(data -> incompleteKeyspacesOf(dead).add(data.keyspace()));
            ring.peekState(ring.node(progress.node()))
                    .ifPresent(state -> recordRing(state.knowledge(), dead, progress.request()));
        } else if (progress.event() instanceof Operation.Ended ended
                && ended.outcome() instanceof Operation.Completed) {
            onCompleted(dead, progress.request() instanceof Replace ? Optional.of(progress.node()) : Optional.empty());
        }
    }

    private void recordRing(RingKnowledge knowledge, NodeId dead, Request request) {
        var members = knowledge.view().ring();
        if (members.isMember(dead)) {
            lastRingWithNode.put(dead, knowledge);
            firstRingWithoutNode.remove(dead);
        } else if (request instanceof Assassinate) {
            firstRingWithoutNode.putIfAbsent(dead, members);
        }
    }

    private Set<String> incompleteKeyspacesOf(NodeId dead) {
        return incompleteKeyspaces.computeIfAbsent(dead, node -> new TreeSet<>());
    }

    /** Checks the keyspaces after a replacement, or after a removal if there is no replacement node. */
    private void onCompleted(NodeId dead, Optional<NodeId> replacement) {
        var before = lastRingWithNode.remove(dead);
        if (before == null) {
            return;
        }
        var seen = before.view().ring();
        var after = firstRingWithoutNode.remove(dead);
        var members = after == null ? seen : after.withTakeover(dead, seen.location(dead), seen.tokensOf(dead));
        var incomplete = incompleteKeyspacesOf(dead);
        for (var keyspace : ring.design().keyspaces()) {
            if (before.keyspaces().contains(keyspace) && !incomplete.contains(keyspace.name())) {
                checkSources(keyspace, members, dead, replacement);
            }
        }
    }

    private void checkSources(Keyspace keyspace, TokenRing before, NodeId dead, Optional<NodeId> replacement) {
        var oldPlacement = NaiveReplicas.forRing(before);
        var newPlacement = NaiveReplicas.forRing(before.without(dead));
        var tally = new CheckTally();
        for (var token : before.tokens()) {
            var replicas = oldPlacement.replicas(keyspace.replication(), token);
            if (!replicas.contains(dead)) {
                continue;
            }
            var gaining = new ArrayList<>(newPlacement.replicas(keyspace.replication(), token));
            gaining.removeAll(replicas);
            int requiredSourceCount = Math.min((replicas.size() + 1) / 2, replicas.size() - 1);
            for (var node : replacement.map(List::of).orElse(gaining)) {
                var sources = ring.streams().sourcesOf(keyspace.name(), token, node);
                tally.addExamined(1);
                if (sources.size() < requiredSourceCount) {
                    tally.addViolation(Violation.of(
                            ViolationKind.TOO_FEW_SOURCES,
                            node + " streamed the range of " + keyspace.name() + " that ends at token " + token
                                    + " from " + sources + ", but needs " + requiredSourceCount + " of its replicas "
                                    + replicas
                                    + " to replace " + dead,
                            node,
                            dead));
                }
            }
        }
        invariants.report(Check.SOURCES_ARE_ENOUGH, tally.result());
    }
}
