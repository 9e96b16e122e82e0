package io.ringsim.node.log;

import io.ringsim.metadata.SavedMetadata.Unfilled;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/** Computes the ranges that a node gains between two entries of the metadata log, for {@link RegainedRanges}. */
final class RangeGains {
    private RangeGains() {}

    /**
     * Returns the ranges that the node gains in the keyspaces that already existed, each with its sources.
     * That includes the ranges that it had before, but has lost in between.
     */
    static List<Unfilled> find(RangeSources change, List<RangeLoss> losses) {
        var gains = new ArrayList<Unfilled>();
        for (var keyspace : change.entry().keyspaces()) {
            var old = change.before().schema().keyspace(keyspace.name());
            if (old.isEmpty()) {
                continue;
            }
            var oldKeyspace = old.get().keyspace();
            var ranges = gainedRanges(change, oldKeyspace, keyspace);
            var lost = lostIn(keyspace, losses);
            if (!lost.isEmpty()) {
                var current = RangeLoss.rangesOf(change.self(), change.view(), keyspace);
                var keptThroughout = TokenRange.difference(TokenRange.difference(current, ranges), lost);
                var withRegained = TokenRange.difference(current, keptThroughout);
                Probe.RANGE_REGAINED_UNNOTICED.reachIf(
                        !TokenRange.difference(withRegained, ranges).isEmpty());
                ranges = withRegained;
            }
            var gained = new KeyspaceRanges(keyspace.name(), ranges);
            Predicate<TokenRange> wasReplicated =
                    range -> change.isReplica(change.oldView(), oldKeyspace, range.right())
                            && lost.stream().noneMatch(part -> part.contains(range.right()));
            if (checkGains(gained, change, wasReplicated, keyspace)) {
                change.sourcesOfGainedRanges(gained).forEach(part -> gains.addAll(change.follow(part)));
            }
        }
        return gains;
    }

    /**
     * Returns the natural ranges that the node has gained, if a removal has finished without its fetch. Omits the ranges that
     * have no other replica, because their data is lost.
     */
    static List<KeyspaceRanges> unfetched(RangeSources change, List<RangeLoss> losses) {
        var self = change.self();
        boolean hasMissedFetch = change.entry().topology().departures().stream()
                .anyMatch(departure -> departure.epoch() > change.before().epoch()
                        && departure.incomplete().contains(self));
        if (!hasMissedFetch) {
            return List.of();
        }
        var ring = change.view().ring();
        var unfetched = new ArrayList<KeyspaceRanges>();
        var keyspacesBefore = change.before().keyspaces();
        for (var keyspace : change.entry().keyspaces()) {
            // The node cannot know who has replicated the ranges of any other keyspace while it was down.
            boolean isKnown = keyspacesBefore.contains(keyspace);
            var held =
                    isKnown ? keyspace.replication().rangesOf(change.oldView().ring(), self) : List.<TokenRange>of();
            var shared = keyspace.replication().rangesOf(ring, self).stream()
                    .filter(range ->
                            keyspace.replication().replicas(ring, range.right()).size() > 1)
                    .toList();
            var gained = TokenRange.difference(shared, TokenRange.difference(held, lostIn(keyspace, losses)));
            if (!gained.isEmpty()) {
                unfetched.add(new KeyspaceRanges(keyspace.name(), gained));
            }
        }
        return List.copyOf(unfetched);
    }

    private static List<TokenRange> lostIn(Keyspace keyspace, List<RangeLoss> losses) {
        return KeyspaceRanges.of(
                keyspace.name(), losses.stream().map(RangeLoss::ranges).toList());
    }

    /**
     * Reports a failed assertion if the gained ranges omit a new pending range of the node, or include a range that the
     * node already replicated.
     *
     * @return whether there are gained ranges, and all of them may be set aside
     */
    private static boolean checkGains(
            KeyspaceRanges gained, RangeSources change, Predicate<TokenRange> wasReplicated, Keyspace keyspace) {
        for (var pending : change.view().futureRangesOf(change.self(), keyspace)) {
            boolean isSafe = wasReplicated.test(pending)
                    || gained.ranges().stream().anyMatch(range -> range.contains(pending.right()));
            Assertion.GAINED_RANGES_ARE_SET_ASIDE.check(
                    isSafe, "it keeps its copy of %s of %s", pending, gained.keyspace());
        }
        return !gained.ranges().isEmpty()
                && Assertion.HELD_RANGES_ARE_KEPT.check(
                        gained.ranges().stream().noneMatch(wasReplicated), "it would set aside %s", gained);
    }

    /** Returns the node's current and pending ranges after the change, minus those that it had before the change. */
    private static List<TokenRange> gainedRanges(RangeSources change, Keyspace oldKeyspace, Keyspace keyspace) {
        var self = change.self();
        var oldView = change.oldView();
        var view = change.view();
        var ranges = new ArrayList<>(view.futureRangesOf(self, keyspace));
        if (ranges.isEmpty() && view.ring().equals(oldView.ring()) && keyspace.equals(oldKeyspace)) {
            return List.of();
        }
        var oldRanges = RangeLoss.rangesOf(self, oldView, oldKeyspace);
        var unchanged = new HashSet<>(oldRanges);
        for (var range : keyspace.replication().rangesOf(view.ring(), self)) {
            if (!unchanged.contains(range)) {
                ranges.add(range);
            }
        }
        return ranges.stream()
                .flatMap(range -> range.subtract(oldRanges).stream())
                .toList();
    }
}
