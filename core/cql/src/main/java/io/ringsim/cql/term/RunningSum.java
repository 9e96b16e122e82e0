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
    private BigDecimal exactSum = BigDecimal.ZERO;

    /** The running mean of decimals, which is rounded at each step as in Cassandra. */
    private BigDecimal mean = BigDecimal.ZERO;

    /** The sum of all NaN and infinite inputs, or 0 if there were none. */
    private double nonFiniteSum;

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
            exactSum = exactSum.add(Numbers.deserialize(type, value));
        } else if (Double.isFinite(Numbers.doubleOf(type, value))) {
            exactSum = exactSum.add(new BigDecimal(Numbers.doubleOf(type, value)));
        } else {
            nonFiniteSum += Numbers.doubleOf(type, value);
        }
        if (type == SimpleType.DECIMAL) {
            mean = mean.add(Numbers.deserialize(type, value)
                    .subtract(mean)
                    .divide(BigDecimal.valueOf(count), RoundingMode.HALF_EVEN));
        }
    }

    /** Returns the sum. A sum that is too large for its type overflows. */
    public Bytes total() {
        return Numbers.isFloating(type)
                ? Numbers.serialize(type, exactSum.doubleValue() + nonFiniteSum)
                : Numbers.serialize(type, exactSum);
    }

    /**
     * Returns the mean, which cannot overflow. The mean of integers is truncated to an integer, and the mean of no
     * values is 0.
     */
    public Bytes average() {
        long divisor = Math.max(1, count);
        if (Numbers.isFloating(type)) {
            return Numbers.serialize(type, (exactSum.doubleValue() + nonFiniteSum) / divisor);
        }
        return Numbers.serialize(
                type, type == SimpleType.DECIMAL ? mean : exactSum.divideToIntegralValue(BigDecimal.valueOf(divisor)));
    }

    /** Returns the estimated heap of the sum and the mean, in bytes. */
    public long heapBytes() {
        return 2L * exactSum.unscaledValue().bitLength() / Byte.SIZE;
    }
}
