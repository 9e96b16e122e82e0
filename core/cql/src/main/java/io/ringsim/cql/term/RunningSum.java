package io.ringsim.cql.term;

import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * A running sum of numbers of one type, for the {@code sum} and {@code avg} functions. See Cassandra's
 * {@code AggregateFcts}.
 */
public final class RunningSum {
    private final SimpleType type;
    private BigDecimal exact = BigDecimal.ZERO;

    /** The running mean of decimals, which is rounded at each step as in Cassandra. */
    private BigDecimal mean = BigDecimal.ZERO;

    /** The sum of all NaN and infinite inputs, or 0 if there were none. */
    private double notFinite;

    private long count;

    public RunningSum(SimpleType type) {
        this.type = type;
    }

    /** Adds a number. A zero-length value is treated as null and skipped. */
    public void add(Bytes value) {
        if (value.isEmpty()) {
            return;
        }
        count++;
        if (!Numbers.isFloating(type)) {
            exact = exact.add(Numbers.of(type, value));
        } else if (Double.isFinite(Numbers.doubleOf(type, value))) {
            exact = exact.add(new BigDecimal(Numbers.doubleOf(type, value)));
        } else {
            notFinite += Numbers.doubleOf(type, value);
        }
        if (type == SimpleType.DECIMAL) {
            mean = mean.add(
                    Numbers.of(type, value).subtract(mean).divide(BigDecimal.valueOf(count), RoundingMode.HALF_EVEN));
        }
    }

    /** Returns the sum. A sum that is too large for its type overflows. */
    public Bytes total() {
        return Numbers.isFloating(type) ? Numbers.of(type, exact.doubleValue() + notFinite) : Numbers.of(type, exact);
    }

    /**
     * Returns the mean, which cannot overflow. The mean of integers is truncated to an integer, and the mean of no
     * values is 0.
     */
    public Bytes average() {
        long parts = Math.max(1, count);
        if (Numbers.isFloating(type)) {
            return Numbers.of(type, (exact.doubleValue() + notFinite) / parts);
        }
        return Numbers.of(
                type, type == SimpleType.DECIMAL ? mean : exact.divideToIntegralValue(BigDecimal.valueOf(parts)));
    }

    /** Returns the estimated heap of the sum and the mean, in bytes. */
    public long heapBytes() {
        return 2L * exact.unscaledValue().bitLength() / Byte.SIZE;
    }
}
