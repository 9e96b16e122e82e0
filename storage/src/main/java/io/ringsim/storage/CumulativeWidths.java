package io.ringsim.storage;

import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import java.math.BigInteger;
import java.util.List;

/** The prefix sums of the range widths of a {@link Coverage}. */
sealed interface CumulativeWidths {
    /** Returns the total width of all ranges before the given index. */
    BigInteger widthBefore(int range);

    BigInteger total();

    static CumulativeWidths of(List<TokenRange> ranges) {
        boolean hasLongTokens = !ranges.isEmpty() && ranges.get(0).left() instanceof LongToken;
        return hasLongTokens ? new OfLongs(ranges) : new OfAny(ranges);
    }

    /** Prefix sums as unsigned 64-bit values, to save memory: a large ring has millions of ranges. */
    final class OfLongs implements CumulativeWidths {
        private static final BigInteger WHOLE_RING = BigInteger.ONE.shiftLeft(64);

        private final long[] sums;

        private OfLongs(List<TokenRange> ranges) {
            sums = new long[ranges.size() + 1];
            for (int i = 0; i < ranges.size(); i++) {
                var range = ranges.get(i);
                sums[i + 1] = sums[i] + ((LongToken) range.right()).value() - ((LongToken) range.left()).value();
            }
        }

        @Override
        public BigInteger widthBefore(int range) {
            // BigInteger.valueOf takes a signed value, so the lowest bit is added separately.
            var evenPart = BigInteger.valueOf(sums[range] >>> 1).shiftLeft(1);
            return (sums[range] & 1) == 0 ? evenPart : evenPart.add(BigInteger.ONE);
        }

        @Override
        public BigInteger total() {
            var sum = widthBefore(sums.length - 1);
            // There is at least one range, so a sum of 0 is 2^64 that has overflowed.
            return sum.signum() == 0 ? WHOLE_RING : sum;
        }
    }

    /** Prefix sums as {@link BigInteger}s, for tokens of any size. */
    final class OfAny implements CumulativeWidths {
        private final BigInteger[] sums;

        private OfAny(List<TokenRange> ranges) {
            sums = new BigInteger[ranges.size() + 1];
            sums[0] = BigInteger.ZERO;
            for (int i = 0; i < ranges.size(); i++) {
                sums[i + 1] = sums[i].add(TokenPosition.width(ranges.get(i)));
            }
        }

        @Override
        public BigInteger widthBefore(int range) {
            return sums[range];
        }

        @Override
        public BigInteger total() {
            return sums[sums.length - 1];
        }
    }
}
