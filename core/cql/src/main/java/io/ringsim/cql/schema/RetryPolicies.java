package io.ringsim.cql.schema;

import static io.ringsim.cql.response.CqlError.config;
import static io.ringsim.cql.schema.SubOptions.require;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates {@code speculative_retry} and {@code additional_write_policy}, by {@code SpeculativeRetryPolicy#fromString}. */
final class RetryPolicies {
    private static final Pattern SINGLE = Pattern.compile("(?i)(\\d+(?:\\.\\d*)?|\\.\\d+)(ms|p|percentile)");
    private static final Pattern HYBRID = Pattern.compile("(?i)(min|max)\\(([\\w.]+)\\s*,\\s*([\\w.]+)\\)");

    private RetryPolicies() {}

    /** Returns a policy as the schema stores it. Cassandra's errors name {@code speculative_retry} for both options. */
    static String stored(String text) {
        var invalid = "Invalid value " + text + " for option 'speculative_retry'";
        var hybrid = HYBRID.matcher(text);
        if (text.matches("(?i)none|never|always")) {
            return text.equalsIgnoreCase("always") ? "ALWAYS" : "NEVER";
        } else if (!hybrid.matches()) {
            require(SINGLE.matcher(text).matches(), invalid);
            return single(text)
                    .orElseThrow(() -> config("Invalid value " + text
                            + " for PERCENTILE option 'speculative_retry': must be between (0.0 and 100.0)"));
        }
        var first = single(hybrid.group(2)).orElseThrow(() -> config(invalid));
        var second = single(hybrid.group(3)).orElseThrow(() -> config(invalid));
        boolean isFixed = first.endsWith("ms");
        require(
                isFixed != second.endsWith("ms"),
                invalid + ": MIN()/MAX() arguments should be of different types, but both are of type "
                        + (isFixed ? "FIXED" : "PERCENTILE"));
        return hybrid.group(1).toUpperCase(Locale.ROOT) + "(" + (isFixed ? second + "," + first : first + "," + second)
                + ")";
    }

    /** Returns the normal form of a delay or a percentile, or empty if it is invalid. */
    private static Optional<String> single(String text) {
        var parts = SINGLE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        double value = Double.parseDouble(parts.group(1));
        if (parts.group(2).equalsIgnoreCase("ms")) {
            return Optional.of((int) value + "ms");
        }
        return value > 0 && value < 100
                ? Optional.of(BigDecimal.valueOf(value).stripTrailingZeros().toPlainString() + "p")
                : Optional.empty();
    }
}
