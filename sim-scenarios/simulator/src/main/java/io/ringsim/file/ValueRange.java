package io.ringsim.file;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.scenario.syntax.KeyType;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A range of varied values, including both ends: {@code 1..7}, or {@code 100GiB..1TiB:100GiB} with a step. */
final class ValueRange {

    private static final Pattern RANGE = Pattern.compile("(\\d\\S*?)\\.\\.(\\d[^:]*)(?::(.+))?");
    private static final Pattern AMOUNT = Pattern.compile("(\\d+(?:\\.\\d+)?)(\\D*)");
    private static final String REMEDY = "use FROM..TO, as in 1..7, or FROM..TO:STEP, as in 100GiB..200GiB:20GiB";
    private static final int VALUES_MAX = 1_000;

    /** A kind of value whose units can be mixed. */
    private record Quantity(ToLongFunction<String> parse, LongFunction<String> format) {}

    private static final List<Quantity> QUANTITIES = List.of(
            new Quantity(Units::size, Units::formatSize),
            new Quantity(Units::rate, Units::formatRate),
            new Quantity(text -> Units.time(text).toNanos(), nanos -> Units.formatDuration(Duration.ofNanos(nanos))));

    private ValueRange() {}

    static boolean matches(String text) {
        return RANGE.matcher(text).matches();
    }

    /**
     * Returns the values of a range, in ascending order.
     *
     * @throws MalformedTextException if the range is empty, too long, or lacks a step
     */
    static List<String> expand(String text) {
        var range = RANGE.matcher(text).results().findFirst().orElseThrow();
        KeyType.require(
                range.group(3) != null || text.matches("\\d+\\.\\.\\d+"),
                "the range " + text + " needs a step",
                REMEDY);
        var parts = List.of(range.group(1), range.group(2), Objects.requireNonNullElse(range.group(3), "1"));

        // With a common unit, the values keep that unit. Otherwise the parts are converted to base units.
        var amounts =
                parts.stream().map(AMOUNT::matcher).filter(Matcher::matches).toList();
        var units = amounts.stream().map(amount -> amount.group(2)).distinct().toList();
        if (amounts.size() == parts.size() && units.size() == 1) {
            var numbers = amounts.stream()
                    .map(amount -> new BigDecimal(amount.group(1)))
                    .toList();
            return enumerate(text, numbers)
                    .map(value -> value.stripTrailingZeros().toPlainString() + units.get(0))
                    .toList();
        }
        return expandMixedUnits(text, parts);
    }

    /** Expands a range whose parts have different units, which must all be sizes, all rates or all times. */
    private static List<String> expandMixedUnits(String text, List<String> parts) {
        for (var quantity : QUANTITIES) {
            List<BigDecimal> numbers;
            try {
                numbers = parts.stream()
                        .map(part -> BigDecimal.valueOf(quantity.parse.applyAsLong(part)))
                        .toList();
            } catch (MalformedTextException otherQuantity) {
                continue;
            }
            return enumerate(text, numbers)
                    .map(value -> quantity.format.apply(value.longValue()))
                    .toList();
        }
        throw new MalformedTextException("the parts of " + text + " have different units", REMEDY);
    }

    private static Stream<BigDecimal> enumerate(String text, List<BigDecimal> parts) {
        var from = parts.get(0);
        var to = parts.get(1);
        var step = parts.get(2);
        KeyType.require(from.compareTo(to) <= 0 && step.signum() > 0, "the range " + text + " does not ascend", REMEDY);
        KeyType.require(
                to.subtract(from).doubleValue() / step.doubleValue() < VALUES_MAX,
                "the range " + text + " has more than " + VALUES_MAX + " values",
                "use a larger step");
        return Stream.concat(Stream.iterate(from, value -> value.compareTo(to) < 0, step::add), Stream.of(to));
    }
}
