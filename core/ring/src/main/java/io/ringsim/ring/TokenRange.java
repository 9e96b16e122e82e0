package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The token range {@code (left, right]}. If {@code left >= right}, the range wraps around the minimum token. Equal
 * bounds denote the whole ring, so a range is never empty. Immutable.
 *
 * @param left the start token, exclusive
 * @param right the end token, inclusive
 */
public record TokenRange(Token left, Token right) implements Comparable<TokenRange> {
    /** {@return whether the range wraps around the minimum token} */
    @API(status = API.Status.INTERNAL)
    public boolean isWrapAround() {
        return left.compareTo(right) >= 0;
    }

    /** {@return whether the range covers the whole ring} */
    @API(status = API.Status.INTERNAL)
    public boolean isWholeRing() {
        return left.equals(right);
    }

    /** {@return whether a token is in this range} */
    public boolean contains(Token token) {
        if (left.compareTo(right) < 0) {
            return left.compareTo(token) < 0 && token.compareTo(right) <= 0;
        }
        return left.compareTo(token) < 0 || token.compareTo(right) <= 0;
    }

    /** {@return whether this range contains all of another range} */
    @API(status = API.Status.INTERNAL)
    public boolean contains(TokenRange that) {
        if (isWholeRing()) {
            return true;
        }
        boolean startsIn = left.compareTo(that.left) <= 0;
        boolean endsIn = that.right.compareTo(right) <= 0;
        if (isWrapAround() == that.isWrapAround()) {
            return startsIn && endsIn;
        }
        return isWrapAround() && (startsIn || endsIn);
    }

    /** {@return this range, or its two parts before and after the minimum token if it extends past that token} */
    @API(status = API.Status.INTERNAL)
    public List<TokenRange> unwrap() {
        if (!isWrapAround() || right.isMinimum()) {
            return List.of(this);
        }
        return List.of(new TokenRange(left, right.minimum()), new TokenRange(right.minimum(), right));
    }

    /**
     * {@return the overlap of two ranges, as zero, one or two ranges} There are two if the ranges overlap at both ends.
     */
    @API(status = API.Status.INTERNAL)
    public List<TokenRange> intersection(TokenRange that) {
        return isWholeRing() && !that.isWholeRing() ? List.of(that) : shared(that);
    }

    /**
     * {@return the parts of this range that are not in another range} Subtracting from the whole ring leaves at most
     * one range.
     */
    @API(status = API.Status.INTERNAL)
    public List<TokenRange> subtract(TokenRange that) {
        if (isWholeRing() && !that.isWholeRing()) {
            return List.of(new TokenRange(/* left= */ that.right, /* right= */ that.left));
        }
        var rest = new ArrayList<TokenRange>(2);
        var reached = left;
        for (var part : shared(that)) {
            if (!reached.equals(part.left)) {
                rest.add(new TokenRange(reached, part.left));
            }
            reached = part.right;
            if (reached.equals(right)) {
                return rest;
            }
        }
        rest.add(new TokenRange(reached, right));
        return rest;
    }

    /** {@return the parts of this range that are not in any of the given ranges} */
    @API(status = API.Status.INTERNAL)
    public List<TokenRange> subtract(Collection<TokenRange> others) {
        var rest = List.of(this);
        for (var that : others) {
            rest = rest.stream().flatMap(range -> range.subtract(that).stream()).toList();
        }
        return rest;
    }

    /** Returns the overlap with another range, in clockwise order from this range's left bound. */
    private List<TokenRange> shared(TokenRange that) {
        if (that.isWholeRing()) {
            return List.of(this);
        }
        var parts = new ArrayList<TokenRange>(2);
        if (that.left.equals(left) || (that.contains(left) && !that.right.equals(left))) {
            parts.add(new TokenRange(left, contains(that.right) ? that.right : right));
        }
        if (contains(that.left) && !that.left.equals(left) && !that.left.equals(right)) {
            var rest = new TokenRange(that.left, right);
            parts.add(rest.contains(that.right) ? that : rest);
        }
        return parts;
    }

    /**
     * {@return a new, sorted list of non-wrapping, non-adjacent ranges that covers the same tokens}
     *
     * @param ranges the ranges, which may overlap or wrap around
     */
    @API(status = API.Status.INTERNAL)
    public static List<TokenRange> normalise(Collection<TokenRange> ranges) {
        var sorted = new ArrayList<TokenRange>(ranges.size() + 1);
        for (var range : ranges) {
            sorted.addAll(range.unwrap());
        }
        sorted.sort((one, other) -> one.left.compareTo(other.left));
        var merged = new ArrayList<TokenRange>();
        for (var next : sorted) {
            var last = merged.isEmpty() ? null : merged.get(merged.size() - 1);
            if (last == null || (!last.right.isMinimum() && last.right.compareTo(next.left) < 0)) {
                merged.add(next);
            } else if (!last.right.isMinimum() && (next.right.isMinimum() || last.right.compareTo(next.right) < 0)) {
                merged.set(merged.size() - 1, new TokenRange(last.left, next.right));
            }
        }
        return merged;
    }

    /** {@return the parts of some ranges that are in none of the others, {@linkplain #normalise normalised}} */
    @API(status = API.Status.INTERNAL)
    public static List<TokenRange> difference(Collection<TokenRange> ranges, Collection<TokenRange> others) {
        return normalise(ranges.stream()
                .flatMap(range -> range.subtract(others).stream())
                .toList());
    }

    @Override
    public int compareTo(TokenRange other) {
        int byLeft = left.compareTo(other.left);
        return byLeft != 0 ? byLeft : right.compareTo(other.right);
    }

    @Override
    public String toString() {
        return "(" + left + ", " + right + "]";
    }
}
