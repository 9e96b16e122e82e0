package io.ringsim.storage.table;

import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.sstable.SSTableId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The token ranges in which a table has lost data, and that no repair has filled yet. Part of the {@link Manifest}.
 * Immutable.
 *
 * @param lossId identifies the table's latest loss or return of a file, and only grows; 0 if there was none
 * @param ranges the normalised ranges
 * @param setAside the parts of the ranges whose old data an unfinished fill has set aside
 * @param losses the causes, each with its part of the ranges. The Paxos table keeps them without being incomplete
 */
record IncompleteRanges(long lossId, List<TokenRange> ranges, List<TokenRange> setAside, List<Loss> losses) {
    static final IncompleteRanges NONE = new IncompleteRanges(/* lossId= */ 0, List.of(), List.of());

    /** Bounds the manifest and the messages of a repair. Beyond it, neighbouring ranges are merged with the gap between them. */
    static final int MAX_RANGES = 2_000;

    /** The number of losses beyond which each further one gets fewer ranges, so that the manifest stays small. */
    private static final int EXACT_LOSSES = 10;

    IncompleteRanges {
        losses = losses.stream().filter(loss -> !loss.ranges().isEmpty()).toList();
    }

    /** Creates the value of formats 1 and 2, which name no cause. */
    IncompleteRanges(long lossId, List<TokenRange> ranges, List<TokenRange> setAside) {
        this(lossId, ranges, setAside, List.of(new Loss(Loss.Cause.OTHER, ranges)));
    }

    /** Returns a copy after a loss that no file can undo. */
    IncompleteRanges withLoss(List<TokenRange> lost, long nowSeconds) {
        return withLoss(Loss.Cause.OTHER, lost, nowSeconds);
    }

    /** Returns a copy after another loss. The id is at least the time, because a lost manifest takes the former id with it. */
    IncompleteRanges withLoss(Loss.Cause cause, List<TokenRange> lost, long nowSeconds) {
        if (lost.isEmpty()) {
            return this;
        }
        int limit = Math.clamp((long) MAX_RANGES * EXACT_LOSSES / (losses.size() + 1), 1, MAX_RANGES);
        var loss = new Loss(cause, mergeNeighbours(union(rangesOf(cause), lost), limit));
        var others = losses.stream().filter(other -> !other.cause().equals(cause));
        return new IncompleteRanges(
                Math.max(lossId + 1, nowSeconds),
                mergeNeighbours(union(ranges, loss.ranges()), MAX_RANGES),
                setAside,
                Stream.concat(others, Stream.of(loss)).toList());
    }

    private static List<TokenRange> mergeNeighbours(List<TokenRange> all, int limit) {
        var merged = new ArrayList<TokenRange>();
        int step = 1 + (all.size() - 1) / limit;
        for (int i = 0; i < all.size(); i += step) {
            merged.add(new TokenRange(
                    all.get(i).left(),
                    all.get(Math.min(i + step, all.size()) - 1).right()));
        }
        return merged;
    }

    /**
     * Returns a copy in which a fill has set aside more ranges.
     *
     * @param earlierCopies the parts that already had an old copy. No returned file may complete them, because restoring their
     *     data would also restore that copy, which may have deleted rows
     */
    IncompleteRanges withSetAside(List<TokenRange> more, List<TokenRange> earlierCopies) {
        var marked = withLoss(earlierCopies, /* nowSeconds= */ 0);
        return new IncompleteRanges(lossId, marked.ranges, union(setAside, more), marked.losses);
    }

    IncompleteRanges without(List<TokenRange> complete) {
        return new IncompleteRanges(
                lossId,
                TokenRange.difference(ranges, complete),
                TokenRange.difference(setAside, complete),
                losses.stream().map(loss -> loss.without(complete)).toList());
    }

    /** Returns a copy in which one cause no longer costs data in the ranges. They stay incomplete where another one does. */
    IncompleteRanges withUndone(Loss.Cause cause, List<TokenRange> undone) {
        var remaining = losses.stream()
                .map(loss -> loss.cause().equals(cause) ? loss.without(undone) : loss)
                .toList();
        // A repair that has validated the table without the returned data must notice the change.
        long nextId = remaining.equals(losses) ? lossId : lossId + 1;
        var next = new IncompleteRanges(nextId, ranges, setAside, remaining);
        return next.without(TokenRange.difference(ranges, mergeNeighbours(next.lostRanges(), MAX_RANGES)));
    }

    /** Returns a copy that is complete everywhere, but still names the losses. */
    IncompleteRanges withOnlyLosses() {
        return new IncompleteRanges(lossId, List.of(), List.of(), losses);
    }

    /** Returns the ranges of all losses, normalised. */
    List<TokenRange> lostRanges() {
        return TokenRange.normalise(
                losses.stream().flatMap(loss -> loss.ranges().stream()).toList());
    }

    List<TokenRange> rangesOf(Loss.Cause cause) {
        return losses.stream()
                .filter(loss -> loss.cause().equals(cause))
                .flatMap(loss -> loss.ranges().stream())
                .toList();
    }

    List<Loss> lossesOf(Loss.Kind kind) {
        return losses.stream().filter(loss -> loss.cause().kind() == kind).toList();
    }

    boolean hasLost(SSTableId sstable) {
        return lossesOf(Loss.Kind.SSTABLE).stream()
                .anyMatch(loss -> loss.cause().sstable().equals(sstable));
    }

    /** Returns whether a lost manifest may list the SSTable, and no range has been filled since. */
    boolean awaitsManifestOf(SSTableId sstable) {
        return lossesOf(Loss.Kind.MANIFEST).stream()
                .anyMatch(loss -> loss.ranges().getFirst().isWholeRing()
                        && sstable.generation() < loss.cause().generation());
    }

    /** Returns the incomplete parts of the given ranges, normalised. */
    List<TokenRange> within(List<TokenRange> others) {
        return ranges.isEmpty() ? ranges : intersection(ranges, others);
    }

    boolean contains(Token token) {
        return !ranges.isEmpty() && ranges.stream().anyMatch(range -> range.contains(token));
    }

    static List<TokenRange> union(List<TokenRange> first, List<TokenRange> second) {
        return TokenRange.normalise(
                Stream.concat(first.stream(), second.stream()).toList());
    }

    static List<TokenRange> intersection(List<TokenRange> first, List<TokenRange> second) {
        return TokenRange.difference(first, TokenRange.difference(first, second));
    }
}
