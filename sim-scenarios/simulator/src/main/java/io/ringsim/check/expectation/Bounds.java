package io.ringsim.check.expectation;

import io.ringsim.scenario.Expectation.Finding;
import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.MappingSchema;
import java.util.Optional;
import java.util.function.Function;

/** An inclusive range for an expected count. */
public record Bounds(long min, long max) {
    public Bounds {
        if (min < 0 || max < min) {
            throw new IllegalArgumentException("bounds must be 0 <= min <= max: " + min + ", " + max);
        }
    }

    /**
     * Returns the keys {@code min} and {@code max}.
     *
     * @param remedy the advice if neither is given
     */
    static Form<Bounds> form(KeyType<Long> type, String remedy) {
        var form = new Form.Builder<Bounds>();
        var min = form.add(FormKey.withDefault("min", type, 0L).asField(Bounds::min));
        var max = form.add(FormKey.optional("max", type, Long.MAX_VALUE).asField(Bounds::max));
        Form.Reader<Bounds> reader = (keys, symbols) -> {
            long least = min.readOrDefault(keys, symbols);
            long most = max.readOrDefault(keys, symbols);
            if (!keys.has("min") && !keys.has("max")) {
                keys.error("neither min nor max is given", remedy);
            } else if (least > most) {
                keys.error("max", "max is less than min", "make min less than or equal to max");
            }
            return least > most ? Optional.empty() : Optional.of(new Bounds(least, most));
        };
        return form.build(reader).withSchemaRule(MappingSchema.anyOf("min", "max"));
    }

    /** Returns the type of a mapping with {@code min} and {@code max}, or of a single value that stands for bounds. */
    static KeyType<Bounds> mappingOrSingleValue(KeyType<Long> type, Function<Long, Bounds> single, String remedy) {
        return type.map(single, Bounds::max).orMapping(KeyType.mapping(form(type, remedy)));
    }

    static Bounds atMost(long max) {
        return new Bounds(0, max);
    }

    /** Evaluates a monotonically increasing count. Once the count exceeds the maximum, the result is final. */
    Finding evaluate(String name, long value) {
        boolean holds = min <= value && value <= max;
        return new Finding(name + " " + describeLimits(), holds, /* isOpen= */ value <= max, Long.toString(value));
    }

    private String describeLimits() {
        if (max == Long.MAX_VALUE) {
            return "at least " + min;
        }
        return min == 0 ? "at most " + max : min + " to " + max;
    }
}
