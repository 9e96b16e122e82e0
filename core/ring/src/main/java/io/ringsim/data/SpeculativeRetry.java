package io.ringsim.data;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.regex.Pattern;

/**
 * The table option {@code speculative_retry}: how long a read waits for the replicas that it chose before it asks one
 * more. Immutable. Follows Cassandra's {@code SpeculativeRetryPolicy}.
 */
public final class SpeculativeRetry {
    /** Never asks another replica. Also spelled {@code NONE}. */
    public static final SpeculativeRetry NEVER = new SpeculativeRetry(Kind.NEVER, /* percentile= */ 0, /* millis= */ 0);

    /** Cassandra's default, {@code 99p}. */
    public static final SpeculativeRetry DEFAULT = new SpeculativeRetry(Kind.PERCENTILE, 99, /* millis= */ 0);

    private static final Pattern SINGLE = Pattern.compile("(?i)(\\d+(?:\\.\\d*)?|\\.\\d+)(ms|p|percentile)");
    private static final Pattern HYBRID = Pattern.compile("(?i)(min|max)\\(([\\w.]+)\\s*,\\s*([\\w.]+)\\)");

    private enum Kind {
        NEVER,
        ALWAYS,
        FIXED,
        PERCENTILE,
        MIN,
        MAX
    }

    private final Kind kind;
    /** The latency percentile of PERCENTILE, MIN and MAX; otherwise 0. */
    private final double percentile;

    /** The fixed delay of FIXED, MIN and MAX; otherwise 0. */
    private final int millis;

    private SpeculativeRetry(Kind kind, double percentile, int millis) {
        this.kind = kind;
        this.percentile = percentile;
        this.millis = millis;
    }

    /**
     * Parses {@code NONE}, {@code ALWAYS}, {@code 50ms}, {@code 99p}, {@code MIN(99p,50ms)} or {@code MAX(99p,50ms)}.
     *
     * @throws IllegalArgumentException with Cassandra's message, if the text is invalid
     */
    public static SpeculativeRetry parse(String text) {
        if (text.matches("(?i)none|never|always")) {
            return text.equalsIgnoreCase("always")
                    ? new SpeculativeRetry(Kind.ALWAYS, /* percentile= */ 0, /* millis= */ 0)
                    : NEVER;
        }
        var invalidMessage = "Invalid value " + text + " for option 'speculative_retry'";
        var hybrid = HYBRID.matcher(text);
        if (!hybrid.matches()) {
            // A well-formed single value is only rejected if it is a percentile that is out of range.
            var message = SINGLE.matcher(text).matches()
                    ? "Invalid value " + text
                            + " for PERCENTILE option 'speculative_retry': must be between (0.0 and 100.0)"
                    : invalidMessage;
            return parseSingle(text).orElseThrow(() -> new IllegalArgumentException(message));
        }
        var first = parseSingle(hybrid.group(2)).orElseThrow(() -> new IllegalArgumentException(invalidMessage));
        var second = parseSingle(hybrid.group(3)).orElseThrow(() -> new IllegalArgumentException(invalidMessage));
        if (first.kind == second.kind) {
            throw new IllegalArgumentException(invalidMessage
                    + ": MIN()/MAX() arguments should be of different types, but both are of type " + first.kind);
        }
        // One argument has the percentile and the other has the delay. The unused field of each is 0.
        return new SpeculativeRetry(
                Kind.valueOf(hybrid.group(1).toUpperCase(Locale.ROOT)),
                Math.max(first.percentile, second.percentile),
                Math.max(first.millis, second.millis));
    }

    private static Optional<SpeculativeRetry> parseSingle(String text) {
        var parts = SINGLE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        double value = Double.parseDouble(parts.group(1));
        if (parts.group(2).equalsIgnoreCase("ms")) {
            return Optional.of(new SpeculativeRetry(Kind.FIXED, /* percentile= */ 0, (int) value));
        }
        boolean isInRange = value > 0 && value < 100;
        return isInRange
                ? Optional.of(new SpeculativeRetry(Kind.PERCENTILE, value, /* millis= */ 0))
                : Optional.empty();
    }

    /**
     * Returns how long a read waits before it asks one more replica, or empty if it never does.
     *
     * @param latencyAt returns the table's read latency at a percentile between 0 and 100
     */
    public Optional<Duration> delay(DoubleFunction<Duration> latencyAt) {
        var fixed = Duration.ofMillis(millis);
        return switch (kind) {
            case NEVER -> Optional.empty();
            case ALWAYS, FIXED -> Optional.of(fixed);
            case PERCENTILE -> Optional.of(latencyAt.apply(percentile));
            case MIN -> Optional.of(Collections.min(List.of(fixed, latencyAt.apply(percentile))));
            case MAX -> Optional.of(Collections.max(List.of(fixed, latencyAt.apply(percentile))));
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SpeculativeRetry policy && toString().equals(policy.toString());
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    /** {@return the form that the schema stores, such as {@code MAX(99.5p,5ms)}} */
    @Override
    public String toString() {
        var percentileText = BigDecimal.valueOf(percentile).stripTrailingZeros().toPlainString() + "p";
        return switch (kind) {
            case NEVER, ALWAYS -> kind.name();
            case FIXED -> millis + "ms";
            case PERCENTILE -> percentileText;
            case MIN, MAX -> kind + "(" + percentileText + "," + millis + "ms)";
        };
    }
}
