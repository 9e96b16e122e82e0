package io.ringsim.cql.statement;

import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.data.Bytes;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import java.util.Optional;

/**
 * The token range that a WHERE clause selects. An upper bound equal to the minimum token means the end of the ring,
 * because drivers write the last range of a full scan that way.
 */
record TokenBounds(Partitioner partitioner, Bound lower, Bound upper) {

    private record Bound(Token token, boolean isInclusive) {}

    static TokenBounds of(Partitioner partitioner, Optional<Restriction> restriction, EvaluationScope scope) {
        var unbounded = new Bound(partitioner.minimum(), /* isInclusive= */ true);
        if (restriction.isEmpty()) {
            return new TokenBounds(partitioner, unbounded, unbounded);
        }
        var tokenRestriction = restriction.get();
        if (!tokenRestriction.isRange()) {
            var point = toBound(partitioner, tokenRestriction.values(scope).first(), /* isInclusive= */ true);
            return new TokenBounds(partitioner, point, point);
        }
        return new TokenBounds(
                partitioner,
                tokenRestriction
                        .lower()
                        .map(bound -> toBound(partitioner, tokenRestriction.value(bound, scope), bound.isInclusive()))
                        .orElse(unbounded),
                tokenRestriction
                        .upper()
                        .map(bound -> toBound(partitioner, tokenRestriction.value(bound, scope), bound.isInclusive()))
                        .orElse(unbounded));
    }

    private static Bound toBound(Partitioner partitioner, Bytes value, boolean isInclusive) {
        return new Bound(
                value.isEmpty()
                        ? partitioner.minimum()
                        : TokenType.of(partitioner).token(value),
                isInclusive);
    }

    /**
     * Returns the token range to read, or empty if no token can match. With an order-preserving partitioner, the range
     * may be wider than the restriction.
     */
    Optional<TokenRange> range() {
        var type = TokenType.of(partitioner);
        // A token range excludes its left end and includes its right end.
        var left = lower.isInclusive() && !lower.token().isMinimum() ? type.smallerToken(lower.token()) : lower.token();
        if (upper.token().isMinimum()) {
            return Optional.of(new TokenRange(left, upper.token()));
        }
        var right =
                upper.isInclusive() || partitioner.preservesOrder() ? upper.token() : type.smallerToken(upper.token());
        return left.compareTo(right) < 0 ? Optional.of(new TokenRange(left, right)) : Optional.empty();
    }

    /** Returns true if a {@code token(...)} value is within the bounds. */
    boolean contains(Bytes value) {
        var token = TokenType.of(partitioner).token(value);
        int lowerOrder = token.compareTo(lower.token());
        int upperOrder = upper.token().isMinimum() ? 1 : upper.token().compareTo(token);
        boolean satisfiesLower = lower.isInclusive() ? lowerOrder >= 0 : lowerOrder > 0;
        boolean satisfiesUpper = upper.isInclusive() ? upperOrder >= 0 : upperOrder > 0;
        return satisfiesLower && satisfiesUpper;
    }
}
