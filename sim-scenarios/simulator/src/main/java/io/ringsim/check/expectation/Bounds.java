package io.ringsim.check.expectation;

import io.ringsim.input.Units;
import io.ringsim.scenario.Expectation.Finding;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.Key;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.MappingSchema;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/** An inclusive range for an expected count. */
public record Bounds(long min, long max) {
    public Bounds {
        if (min < 0 || max < min) {
            throw new IllegalArgumentException("bounds must be 0 <= min <= max: " + min + ", " + max);
        }
    }

    boolean contains(long value) {
        return min <= value && value <= max;
    }

    /**
     * Returns the keys {@code min} and {@code max}.
     *
     * @param remedy the advice if neither is given
     */
    static Form<Bounds> form(KeyType<Long> type, String remedy) {
        var form = new Form.Builder<Bounds>();
        var min = form.add(Key.withDefault("min", type, 0L).from(Bounds::min));
        var max = form.add(Key.optional("max", type, Long.MAX_VALUE).from(Bounds::max));
        Form.Reader<Bounds> reader = (keys, known) -> {
            long least = min.get(keys, known);
            long most = max.get(keys, known);
            if (!keys.has("min") && !keys.has("max")) {
                keys.error("neither min nor max is given", remedy);
            } else if (least > most) {
                keys.error("max", "max is less than min", "make min less than or equal to max");
            }
            return least > most ? Optional.empty() : Optional.of(new Bounds(least, most));
        };
        return form.build(reader).where(MappingSchema.anyOf("min", "max"));
    }

    /** Returns the type of a mapping with {@code min} and {@code max}, or of a single value that stands for bounds. */
    static KeyType<Bounds> orSingle(KeyType<Long> type, Function<Long, Bounds> single, String remedy) {
        return type.map(single, Bounds::max).or(KeyType.mapping(form(type, remedy)));
    }

    static Bounds atMost(long max) {
        return new Bounds(0, max);
    }

    /** Evaluates a monotonically increasing count. Once the count exceeds the maximum, the result is final. */
    Finding evaluate(String name, long value) {
        return evaluate(name, value, Long::toString, Long.toString(value));
    }

    /** Evaluates a monotonically increasing byte count. */
    Finding evaluateBytes(String name, long bytes) {
        return evaluate(name, bytes, Units::formatSize, String.format(Locale.ROOT, "%,d bytes", bytes));
    }

    Finding evaluate(String name, long value, LongFunction<String> formatter, String detail) {
        var least = formatter.apply(min);
        var most = formatter.apply(max);
        var limits = max == Long.MAX_VALUE ? "at least " + least : min == 0 ? "at most " + most : least + " to " + most;
        return new Finding(name + " " + limits, contains(value), value <= max, detail);
    }
}
