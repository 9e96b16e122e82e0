package io.ringsim.check;

import io.ringsim.process.RingInspector;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** Checks write targets and range ownership against the reference implementation {@link NaiveReplicas}. */
final class PlacementCheck {
    /** The number of tokens sampled, spread over the ring. Different seeds sample different tokens. */
    private static final int SAMPLE_SIZE = 64;

    /**
     * The largest number of tokens for which {@link NaiveReplicas} is fast enough. For a larger ring, write targets are not
     * checked, and ranges are computed by the replication strategy itself.
     */
    private static final int MAX_NAIVE_RING_TOKENS = 4_096;

    private PlacementCheck() {}

    /** Returns the ranges that each node replicates. */
    static Map<NodeId, List<TokenRange>> rangesByNode(Keyspace keyspace, TokenRing ring) {
        if (ring.size() <= MAX_NAIVE_RING_TOKENS) {
            return NaiveReplicas.forRing(ring).ranges(keyspace.replication());
        }
        var ranges = new LinkedHashMap<NodeId, List<TokenRange>>();
        ring.nodes().forEach(node -> ranges.put(node, keyspace.replication().rangesOf(ring, node)));
        return ranges;
    }

    /** Computes the nodes to which a coordinator sends a write. */
    interface Targets {
        Collection<NodeId> of(RingView view, Keyspace keyspace, Token token);
    }

    /**
     * Returns a violation for each ring view whose write targets omit a current or pending replica.
     *
     * @param ringsAfter returns the rings that a view's changes lead to, or empty if the view cannot be checked
     */
    static CheckResult checkWriteTargets(
            RingInspector ring, Function<RingView, Optional<Collection<TokenRing>>> ringsAfter, Targets targets) {
        var firstNodeByView = new LinkedHashMap<RingView, NodeId>();
        RingInvariants.members(ring)
                .forEach(state -> firstNodeByView.putIfAbsent(state.knowledge().view(), state.node()));
        var keyspaces = ring.keyspaces();
        var tally = new CheckTally();
        for (var entry : firstNodeByView.entrySet()) {
            var view = entry.getKey();
            if (view.ring().size() > MAX_NAIVE_RING_TOKENS) {
                tally.skip("the ring has more than " + MAX_NAIVE_RING_TOKENS + " tokens");
                continue;
            }
            var rings = ringsAfter.apply(view);
            if (rings.isEmpty()) {
                tally.skip("a view had no pending range movement, or several");
                continue;
            }
            tally.addExamined(1);
            for (var after : rings.get()) {
                for (var keyspace : keyspaces) {
                    findOmittedTarget(entry.getValue(), view, after, keyspace, targets)
                            .ifPresent(tally::addViolation);
                }
            }
        }
        return tally.result();
    }

    private static Optional<Violation> findOmittedTarget(
            NodeId node, RingView view, TokenRing after, Keyspace keyspace, Targets writeTargets) {
        var currentReplicas = NaiveReplicas.forRing(view.ring());
        var futureReplicas = NaiveReplicas.forRing(after);
        for (var token : sample(view.ring(), after)) {
            var expected = new TreeSet<>(currentReplicas.replicas(keyspace.replication(), token));
            expected.addAll(futureReplicas.replicas(keyspace.replication(), token));
            var targets = writeTargets.of(view, keyspace, token);
            if (!targets.containsAll(expected)) {
                return Optional.of(Violation.of(
                        ViolationKind.WRITE_TARGET_OMITTED,
                        node + " sends writes for token " + token + " in " + keyspace.name() + " to " + targets
                                + ", but the current and pending replicas are " + expected,
                        node));
            }
        }
        return Optional.empty();
    }

    /** Samples range end tokens: the tokens that the change adds, and an evenly spaced subset of the existing ones. */
    private static List<Token> sample(TokenRing before, TokenRing after) {
        var changed = new TreeSet<Token>(Comparator.naturalOrder());
        changed.addAll(after.tokens());
        changed.removeAll(before.tokens());
        var newTokens = new ArrayList<>(changed).subList(0, Math.min(SAMPLE_SIZE, changed.size()));
        var sample = new ArrayList<>(newTokens);
        var existingTokens = before.tokens();
        int step = Math.max(1, existingTokens.size() / SAMPLE_SIZE);
        for (int i = 0; i < existingTokens.size(); i += step) {
            sample.add(existingTokens.get(i));
        }
        return sample;
    }
}
