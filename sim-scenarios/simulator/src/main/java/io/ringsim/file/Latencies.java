package io.ringsim.file;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.network.simulated.Latency;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes network latency distributions. */
final class Latencies {
    static final KeyType<Latency> TYPE = new KeyType<>("latency", Latencies::read, Latencies::write);

    private static final Pattern CALL =
            Pattern.compile("(\\w+)\\s*\\(\\s*(\\w+)\\s*=\\s*([^,\\s]+)\\s*,\\s*(\\w+)\\s*=\\s*([^)\\s]+)\\s*\\)");
    private static final Pattern EXPONENTIAL = Pattern.compile("exponential\\s*\\(\\s*mean\\s*=\\s*([^)\\s]+)\\s*\\)");
    private static final String REMEDY =
            "use 300us, lognormal(p50=300us, p99=4ms), uniform(min=1ms, max=2ms) or exponential(mean=1ms)";

    private Latencies() {}

    private static Optional<Latency> read(Keys keys, String key, ScenarioSymbols symbols) {
        if (keys.value(key).orElse(null) instanceof Yaml.Mapping) {
            keys.error(key, key + " must be a single value", REMEDY);
            return Optional.empty();
        }
        return keys.read(key, Latencies::parse);
    }

    private static Latency parse(String text) {
        Matcher call = CALL.matcher(text.strip());
        if (!text.contains("(")) {
            return new Latency.Constant(Units.time(text));
        }
        Matcher exponential = EXPONENTIAL.matcher(text.strip());
        if (exponential.matches()) {
            return new Latency.Exponential(Units.time(exponential.group(1)));
        }
        if (call.matches()) {
            String signature = call.group(1) + " " + call.group(2) + " " + call.group(4);
            Duration first = Units.time(call.group(3));
            Duration second = Units.time(call.group(5));
            if (signature.equals("lognormal p50 p99")) {
                return newLogNormal(first, second);
            }
            if (signature.equals("uniform min max")) {
                return newUniform(first, second);
            }
        }
        throw new MalformedTextException("'" + text + "' is not a valid latency", REMEDY);
    }

    private static Latency newLogNormal(Duration p50, Duration p99) {
        if (p50.isZero() || p99.compareTo(p50) < 0) {
            throw new MalformedTextException(
                    "p50 must be greater than zero, and p99 at least p50", "use lognormal(p50=300us, p99=4ms)");
        }
        return new Latency.LogNormal(p50, p99);
    }

    private static Latency newUniform(Duration min, Duration max) {
        if (max.compareTo(min) < 0) {
            throw new MalformedTextException("max must be at least min", "use uniform(min=1ms, max=2ms)");
        }
        return new Latency.Uniform(min, max);
    }

    private static String write(Latency latency) {
        if (latency instanceof Latency.LogNormal distribution) {
            return "lognormal(p50=" + Units.formatDuration(distribution.p50()) + ", p99="
                    + Units.formatDuration(distribution.p99()) + ")";
        }
        if (latency instanceof Latency.Exponential distribution) {
            return "exponential(mean=" + Units.formatDuration(distribution.mean()) + ")";
        }
        if (latency instanceof Latency.Uniform distribution) {
            return "uniform(min=" + Units.formatDuration(distribution.min()) + ", max="
                    + Units.formatDuration(distribution.max()) + ")";
        }
        return Units.formatDuration(((Latency.Constant) latency).value());
    }
}
