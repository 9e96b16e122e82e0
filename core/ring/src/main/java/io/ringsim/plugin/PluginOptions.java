package io.ringsim.plugin;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The options of one plug-in in a scenario file. Not thread-safe.
 *
 * <p>Reading an option marks its key as known, and the keys that the plug-in never reads are reported as unknown. A
 * method that finds an invalid value records an error and returns its fallback, so that all errors are reported
 * together, each with its line and column.
 */
public final class PluginOptions {
    private final SortedMap<String, String> values;
    private final Function<String, Duration> durationParser;
    private final Set<String> requestedKeys = new TreeSet<>();
    private final SortedMap<String, String> errors = new TreeMap<>();

    PluginOptions(SortedMap<String, String> values, Function<String, Duration> durationParser) {
        this.values = values;
        this.durationParser = durationParser;
    }

    /**
     * {@return an option as it is written}
     *
     * @param fallback the value if the option is absent
     */
    public String text(String key, String fallback) {
        return get(key, text -> text, fallback);
    }

    /**
     * {@return an option that is a 32-bit integer}
     *
     * @param fallback the value if the option is absent
     */
    public int integer(String key, int fallback) {
        return get(key, Integer::valueOf, fallback);
    }

    /**
     * {@return an option that is a decimal number}
     *
     * @param fallback the value if the option is absent
     */
    public double number(String key, double fallback) {
        return get(key, text -> new BigDecimal(text).doubleValue(), fallback);
    }

    /**
     * {@return an option that is {@code true} or {@code false}}
     *
     * @param fallback the value if the option is absent
     */
    public boolean flag(String key, boolean fallback) {
        return get(key, PluginOptions::parseFlag, fallback);
    }

    /**
     * {@return an option that is a duration with a unit, such as {@code 1m30s}}
     *
     * @param fallback the value if the option is absent
     */
    public Duration duration(String key, Duration fallback) {
        return get(key, durationParser, fallback);
    }

    /**
     * {@return an option of any type}
     *
     * @param parser converts the text, and throws {@link IllegalArgumentException} if the text is invalid
     * @param fallback the value if the option is absent
     */
    public <T> T get(String key, Function<String, T> parser, T fallback) {
        requestedKeys.add(key);
        var text = values.get(key);
        try {
            return text == null ? fallback : parser.apply(text);
        } catch (NumberFormatException invalid) {
            reject(key, "'" + text + "' is not a valid " + (fallback instanceof Integer ? "integer" : "number"));
        } catch (IllegalArgumentException invalid) {
            reject(key, String.valueOf(invalid.getMessage()));
        }
        return fallback;
    }

    /** Records an error if an option is absent. */
    public void require(String key) {
        if (!values.containsKey(key)) {
            reject(key, "the option is required");
        }
    }

    /**
     * Records an error at an option, unless the option already has one.
     *
     * @param problem what is wrong and how to correct it, such as {@code must be at least 1s}
     */
    public void reject(String key, String problem) {
        errors.putIfAbsent(key, problem);
    }

    /** Records an error for each option that has not been read. Call this after the plug-in has read its options. */
    void rejectUnknown() {
        var remedy = requestedKeys.isEmpty()
                ? "the plug-in has no options"
                : "expected one of " + String.join(", ", requestedKeys);
        for (var key : values.keySet()) {
            if (!requestedKeys.contains(key)) {
                reject(key, "unknown option; " + remedy);
            }
        }
    }

    SortedMap<String, String> errors() {
        return errors;
    }

    private static boolean parseFlag(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("'" + text + "' is neither true nor false");
        }
        return text.equals("true");
    }
}
