package io.ringsim.runtime.commandline;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The properties that override a test's seeds. Each can also be set as an environment variable, such as
 * {@code RINGSIM_SEED}, because Gradle and sbt do not pass system properties on to the test JVM.
 *
 * @param lookup returns the value of a property
 */
public record SweepProperties(Function<String, Optional<String>> lookup) {
    public static final String SEED = "ringsim.seed";
    static final String SEEDS = "ringsim.seeds";
    public static final String RERUNS = "ringsim.reruns";

    static final String FAIL_ON_FINDINGS = "ringsim.failOnFindings";
    private static final long DEFAULT_RERUNS = 100;

    /** Returns the JVM's system properties. */
    public static SweepProperties system() {
        return new SweepProperties(name -> Optional.ofNullable(System.getProperty(name)));
    }

    /** Returns the selected seeds, or empty if no property selects any. */
    public Optional<SeedRange> seeds() {
        var seedText = value(SEED);
        if (seedText.isPresent()) {
            long seed = parseNumber(SEED, seedText.get(), "-?", "an integer");
            return Optional.of(new SeedRange(seed, seed));
        }
        return value(SEEDS).map(SweepProperties::parseSeeds);
    }

    /** Returns the maximum number of reruns for shrinking one failure. */
    public long reruns() {
        return value(RERUNS)
                .map(text -> parseNumber(RERUNS, text, "", "0 or more"))
                .orElse(DEFAULT_RERUNS);
    }

    public boolean failOnFindings() {
        var text = value(FAIL_ON_FINDINGS).orElse("false");
        if (!text.matches("true|false")) {
            throw new IllegalArgumentException(FAIL_ON_FINDINGS + " must be true or false, not '" + text + "'");
        }
        return text.equals("true");
    }

    /** Returns the name of the environment variable that stands for a property. */
    static String variable(String property) {
        return property.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    /** Returns the value of a property, or else of its environment variable. */
    public Optional<String> value(String property) {
        return lookup.apply(property)
                .or(() -> Optional.ofNullable(System.getenv(variable(property))).filter(text -> !text.isEmpty()));
    }

    private static SeedRange parseSeeds(String text) {
        return SeedRange.parse(text)
                .orElseGet(() ->
                        new SeedRange(1, parseNumber(SEEDS, text, "", "a number of seeds or a range such as 1..200")));
    }

    /**
     * Parses the value of a numeric property.
     *
     * @param signPattern the regular expression for the allowed sign, or an empty string if there must be none
     * @param expected the description of a valid value, for the error message
     */
    private static long parseNumber(String property, String text, String signPattern, String expected) {
        if (!text.matches(signPattern + "\\d{1,18}")) {
            throw new IllegalArgumentException(
                    property + " (or " + variable(property) + ") must be " + expected + ", not '" + text + "'");
        }
        return Long.parseLong(text);
    }
}
