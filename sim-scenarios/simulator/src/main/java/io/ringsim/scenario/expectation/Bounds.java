package io.ringsim.scenario.expectation;

import io.ringsim.input.Units;
import io.ringsim.scenario.Expectation.Finding;
import io.ringsim.yaml.InlineYaml;
import java.util.Locale;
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

    void write(InlineYaml yaml, LongFunction<String> formatter) {
        yaml.put("min", formatter.apply(min));
        if (max != Long.MAX_VALUE) {
            yaml.put("max", formatter.apply(max));
        }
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
