package io.ringsim.storage.table;

import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The token ranges in which a table has lost data, and that no repair has filled yet. Part of the {@link Manifest}.
 * Immutable.
 *
 * @param lossId identifies the table's latest loss, and only grows; 0 if there was none
 * @param ranges the normalised ranges
 * @param setAside the parts of the ranges whose old data an unfinished fill has set aside
 */
record IncompleteRanges(long lossId, List<TokenRange> ranges, List<TokenRange> setAside) {
    static final IncompleteRanges NONE = new IncompleteRanges(/* lossId= */ 0, List.of(), List.of());

    /** Bounds the manifest and the messages of a repair. Beyond it, neighbouring ranges are merged with the gap between them. */
    static final int MAX_RANGES = 2_000;

    /** Returns a copy after another loss. The id is at least the time, because a lost manifest takes the former id with it. */
    IncompleteRanges withLoss(List<TokenRange> lost, long nowSeconds) {
        var all = union(ranges, lost);
        var merged = new ArrayList<TokenRange>();
        int step = 1 + (all.size() - 1) / MAX_RANGES;
        for (int i = 0; i < all.size(); i += step) {
            merged.add(new TokenRange(
                    all.get(i).left(),
                    all.get(Math.min(i + step, all.size()) - 1).right()));
        }
        return lost.isEmpty() ? this : new IncompleteRanges(Math.max(lossId + 1, nowSeconds), merged, setAside);
    }

    IncompleteRanges withSetAside(List<TokenRange> more) {
        return new IncompleteRanges(lossId, ranges, union(setAside, more));
    }

    IncompleteRanges without(List<TokenRange> complete) {
        return new IncompleteRanges(
                lossId, TokenRange.difference(ranges, complete), TokenRange.difference(setAside, complete));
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
