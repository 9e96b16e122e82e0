package io.ringsim.storage;

import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The token ranges that an SSTable or a streaming request covers, with their exact widths. The ranges are sorted,
 * disjoint and do not wrap around. A range that reaches the end of the ring has the minimum token as its right bound.
 */
public final class Coverage {
    public static final Coverage NONE = new Coverage(List.of());

    private static final Comparator<Token> RIGHT_ENDS =
            Comparator.comparing(Token::isMinimum).thenComparing(Comparator.naturalOrder());

    private final List<TokenRange> ranges;
    private @Nullable CumulativeWidths widths;

    /** The SSTables of a table share their coverage, and are intersected with the same ranges one after the other. */
    private @Nullable Intersection latest;

    private int hash;

    private record Intersection(List<TokenRange> operand, Coverage result) {}

    private Coverage(List<TokenRange> normalised) {
        this.ranges = normalised;
    }

    /** Returns the union of the ranges, which may wrap around and overlap. */
    public static Coverage of(Collection<TokenRange> ranges) {
        return ranges.isEmpty() ? NONE : new Coverage(List.copyOf(TokenRange.normalise(ranges)));
    }

    /** Returns the token ranges that this coverage and the other have in common. */
    public Coverage intersect(Coverage other) {
        if (isEmpty() || equals(other)) {
            return this;
        }
        var intersection = latest;
        if (intersection == null || !intersection.operand.equals(other.ranges)) {
            var common = commonRanges(other);
            intersection = new Intersection(other.ranges, common.equals(ranges) ? this : new Coverage(common));
            latest = intersection;
        }
        return intersection.result;
    }

    private List<TokenRange> commonRanges(Coverage other) {
        var common = new ArrayList<TokenRange>();
        int i = firstCandidateIndex(other);
        int j = other.firstCandidateIndex(this);
        while (i < ranges.size() && j < other.ranges.size()) {
            var leftRange = ranges.get(i);
            var rightRange = other.ranges.get(j);
            boolean leftEndsFirst = RIGHT_ENDS.compare(leftRange.right(), rightRange.right()) <= 0;
            var left = leftRange.left().compareTo(rightRange.left()) >= 0 ? leftRange.left() : rightRange.left();
            var right = leftEndsFirst ? leftRange.right() : rightRange.right();
            if (right.isMinimum() || left.compareTo(right) < 0) {
                common.add(new TokenRange(left, right));
            }
            if (leftEndsFirst) {
                i++;
            } else {
                j++;
            }
        }
        return List.copyOf(common);
    }

    /** Returns the token ranges that are in this coverage or in the other. */
    public Coverage union(Coverage other) {
        var both = new ArrayList<>(ranges);
        both.addAll(other.ranges);
        return of(both);
    }

    /** Returns the token ranges of this coverage that are not in the other. */
    public Coverage minus(Coverage other) {
        if (equals(other)) {
            return NONE;
        }
        var gaps = new ArrayList<TokenRange>();
        for (int i = 0; i < other.ranges.size(); i++) {
            var from = other.ranges.get(i).right();
            var to = other.ranges.get((i + 1) % other.ranges.size()).left();
            gaps.add(new TokenRange(from, to));
        }
        gaps.removeIf(TokenRange::isWholeRing); // The last range and the first one meet at the minimum token.
        return other.isEmpty() ? this : intersect(of(gaps));
    }

    /** Splits this coverage into at most the given number of consecutive parts of about equal width. */
    public List<Coverage> split(int count) {
        var width = width().divide(BigInteger.valueOf(count)).add(BigInteger.ONE);
        var parts = new ArrayList<Coverage>();
        var part = new ArrayList<TokenRange>();
        var missing = width;
        for (var range : ranges) {
            var rest = range;
            while (TokenPosition.width(rest).compareTo(missing) > 0) {
                if (missing.signum() > 0) {
                    var cut =
                            TokenPosition.tokenAt(TokenPosition.of(rest.left()).add(missing), rest.left());
                    part.add(new TokenRange(rest.left(), cut));
                    rest = new TokenRange(cut, rest.right());
                }
                parts.add(new Coverage(List.copyOf(part)));
                part.clear();
                missing = width;
            }
            part.add(rest);
            missing = missing.subtract(TokenPosition.width(rest));
        }
        parts.add(new Coverage(List.copyOf(part)));
        return parts;
    }

    /** Returns the index of the first range that may intersect the other coverage. */
    private int firstCandidateIndex(Coverage other) {
        return other.isEmpty()
                ? ranges.size()
                : Math.max(0, rangesLeftOf(other.ranges.get(0).left()) - 1);
    }

    /** Returns the number of ranges whose left bound is at or before the token. */
    private int rangesLeftOf(Token token) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ranges.get(middle).left().compareTo(token) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public boolean contains(Token token) {
        int last = rangesLeftOf(token)
                - 1; // Left bounds are exclusive: if the last range starts at the token, the previous range may contain
        // it.
        return last >= 0
                && (ranges.get(last).contains(token)
                        || (last > 0 && ranges.get(last - 1).contains(token)));
    }

    public List<TokenRange> ranges() {
        return ranges;
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Returns the number of tokens covered. */
    public BigInteger width() {
        return widths().total();
    }

    /** Returns the number of covered tokens that precede {@code part}, which must lie within this coverage. */
    public BigInteger widthBefore(TokenRange part) {
        int index = rangesLeftOf(part.left()) - 1;
        var within = TokenPosition.of(part.left())
                .subtract(TokenPosition.of(ranges.get(index).left()));
        return widths().before(index).add(within);
    }

    private CumulativeWidths widths() {
        var cached = widths;
        if (cached == null) {
            cached = CumulativeWidths.of(ranges);
            widths = cached;
        }
        return cached;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Coverage coverage && ranges.equals(coverage.ranges));
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = ranges.hashCode();
        }
        return hash;
    }

    @Override
    public String toString() {
        return ranges.toString();
    }
}
