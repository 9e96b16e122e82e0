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
    private static final int TOKENS_MAX = 64;

    /**
     * The largest ring for the naive computation, which is too slow beyond that. Its results equal those of the
     * replication strategies.
     */
    private static final int CHECKED_TOKENS_MAX = 4_096;

    private PlacementCheck() {}

    /** Returns the ranges that each node replicates. */
    static Map<NodeId, List<TokenRange>> ranges(Keyspace keyspace, TokenRing ring) {
        if (ring.size() <= CHECKED_TOKENS_MAX) {
            return NaiveReplicas.in(ring).ranges(keyspace.replication());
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
    static CheckResult missedWrites(
            RingInspector ring, Function<RingView, Optional<Collection<TokenRing>>> ringsAfter, Targets targets) {
        var views = new LinkedHashMap<RingView, NodeId>();
        RingInvariants.members(ring)
                .forEach(state -> views.putIfAbsent(state.knowledge().view(), state.node()));
        var keyspaces = ring.keyspaces();
        var tally = new CheckTally();
        views.forEach((view, node) -> {
            if (view.ring().size() > CHECKED_TOKENS_MAX) {
                tally.skip("the ring has more than " + CHECKED_TOKENS_MAX + " tokens");
                return;
            }
            var rings = ringsAfter.apply(view);
            if (rings.isEmpty()) {
                tally.skip("a view had no pending range movement, or several");
                return;
            }
            tally.examined(1);
            for (var after : rings.get()) {
                for (var keyspace : keyspaces) {
                    findOmittedTarget(node, view, after, keyspace, targets).ifPresent(tally::violation);
                }
            }
        });
        return tally.result();
    }

    private static Optional<Violation> findOmittedTarget(
            NodeId node, RingView view, TokenRing after, Keyspace keyspace, Targets writeTargets) {
        var currentReplicas = NaiveReplicas.in(view.ring());
        var futureReplicas = NaiveReplicas.in(after);
        for (var token : sample(view.ring(), after)) {
            var expected = new TreeSet<>(currentReplicas.of(keyspace.replication(), token));
            expected.addAll(futureReplicas.of(keyspace.replication(), token));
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
        var newTokens = new ArrayList<>(changed).subList(0, Math.min(TOKENS_MAX, changed.size()));
        var sample = new ArrayList<>(newTokens);
        var existingTokens = before.tokens();
        int step = Math.max(1, existingTokens.size() / TOKENS_MAX);
        for (int i = 0; i < existingTokens.size(); i += step) {
            sample.add(existingTokens.get(i));
        }
        return sample;
    }
}
