package io.ringsim.host.setting;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.ringsim.data.SpeculativeRetry;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.storage.engine.SyncMode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The unit and range of a {@link Setting}.
 *
 * @param schema the JSON Schema of a value, or the name of a definition in the schema of scenario files
 * @param parser parses the syntax of scenario files, and throws {@link MalformedTextException} for an invalid value
 * @param formatter the inverse of the parser
 * @param hocon converts a value in HOCON's own syntax, such as {@code on} or {@code 30 seconds}, for the parser
 */
record SettingType<T>(
        String schema,
        Function<String, T> parser,
        Function<T, String> formatter,
        BiFunction<Config, String, String> hocon) {
    private static final String SHARED = "shared";
    private static final Pattern SYNC_WITH_TIME = Pattern.compile("(periodic|group)\\s*\\((.+)\\)");
    private static final Duration GROUP_WINDOW = Duration.ofMillis(15);

    static final SettingType<Boolean> FLAG =
            new SettingType<>("flag", Units::flag, String::valueOf, (config, key) -> "" + config.getBoolean(key));

    static final SettingType<Double> FRACTION =
            new SettingType<>("share", Units::fraction, Units::formatFraction, Config::getString);

    static final SettingType<Double> RATIO = new SettingType<>(
            "{ \"type\": \"number\", \"minimum\": 0 }",
            SettingType::parseRatio,
            Units::formatFraction,
            Config::getString);

    static final SettingType<SpeculativeRetry> SPECULATIVE_RETRY = new SettingType<>(
            "{ \"type\": \"string\" }", SettingType::parseSpeculativeRetry, String::valueOf, Config::getString);

    static final SettingType<Duration> TIME = new SettingType<>(
            "time",
            Units::time,
            Units::formatDuration,
            (config, key) -> config.getDuration(key).toNanos() + "ns");

    static final SettingType<Duration> TIMEOUT =
            TIME.restrict(time -> !time.isZero(), "is not positive", "use a positive duration such as 5s");

    /** Bytes per second, or 0 for no limit. */
    static final SettingType<Long> RATE = new SettingType<>(
            "rate", Units::rate, Units::formatRate, (config, key) -> Units.formatRate(config.getBytes(key)));

    /** A rate, or empty if another limit applies. */
    static final SettingType<Optional<Long>> RATE_OR_SHARED = new SettingType<>(
            "{ \"anyOf\": [ { \"$ref\": \"#/$defs/rate\" }, { \"const\": \"shared\" } ] }",
            text -> text.equals(SHARED) ? Optional.empty() : Optional.of(Units.rate(text)),
            rate -> rate.map(Units::formatRate).orElse(SHARED),
            RATE.hocon);

    static final SettingType<SyncMode> SYNC_MODE =
            new SettingType<>("""
                { "type": "string", "pattern": "^(batch|periodic|group|(periodic|group)\\\\s*\\\\(.+\\\\))$" }\
                """, SettingType::parseSyncMode, SettingType::formatSyncMode, Config::getString);

    static SettingType<Integer> count(int min, int max) {
        return new SettingType<>(
                "{ \"$ref\": \"#/$defs/count\", \"minimum\": " + min + ", \"maximum\": " + max + " }",
                text -> Units.count(text, min, max),
                String::valueOf,
                Config::getString);
    }

    /** Returns the type of a size in bytes. */
    static SettingType<Long> size(long min, long max) {
        return new SettingType<>(
                "size",
                text -> Units.size(text, min, max),
                Units::formatSize,
                (config, key) -> config.getBytes(key) + "B");
    }

    private SettingType<T> restrict(Predicate<T> isValid, String problem, String remedy) {
        return new SettingType<>(
                schema,
                text -> Optional.of(parser.apply(text))
                        .filter(isValid)
                        .orElseThrow(() -> new MalformedTextException(problem, remedy)),
                formatter,
                hocon);
    }

    /** Reads a value in the syntax of scenario files, or else in that of HOCON. An error quotes the value as written. */
    T read(Config config, String key) {
        try {
            return parser.apply(config.getString(key));
        } catch (MalformedTextException asWritten) {
            try {
                return parser.apply(hocon.apply(config, key));
            } catch (ConfigException | IllegalArgumentException alsoInvalid) {
                asWritten.addSuppressed(alsoInvalid);
                throw asWritten;
            }
        }
    }

    private static double parseRatio(String text) {
        if (!text.matches("\\d{1,9}(\\.\\d+)?")) {
            throw new MalformedTextException(
                    "'" + text + "' is not a number of at least 0", "use a value such as 0.1 or 1");
        }
        return Double.parseDouble(text);
    }

    private static SpeculativeRetry parseSpeculativeRetry(String text) {
        try {
            return SpeculativeRetry.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw new MalformedTextException(
                    String.valueOf(invalid.getMessage()),
                    "use a percentile (99p), a time in ms (50ms), MIN(99p,50ms), ALWAYS or NONE",
                    invalid);
        }
    }

    private static SyncMode parseSyncMode(String text) {
        var call = SYNC_WITH_TIME.matcher(text.strip());
        if (call.matches()) {
            Duration time = Units.time(call.group(2).strip());
            if (time.isZero()) {
                throw new MalformedTextException("the commit log sync interval must be greater than zero", "use batch");
            }
            return call.group(1).equals("group") ? new SyncMode.Group(time) : new SyncMode.Periodic(time);
        }
        return switch (text.strip()) {
            case "batch" -> SyncMode.batch();
            case "periodic" -> SyncMode.periodic();
            case "group" -> new SyncMode.Group(GROUP_WINDOW);
            default ->
                throw new MalformedTextException(
                        "'" + text + "' is not a valid commitlog_sync mode",
                        "use batch, periodic, periodic(10s) or group(15ms)");
        };
    }

    private static String formatSyncMode(SyncMode mode) {
        if (mode instanceof SyncMode.Periodic periodic) {
            return "periodic(" + Units.formatDuration(periodic.period()) + ")";
        }
        return mode instanceof SyncMode.Group group ? "group(" + Units.formatDuration(group.window()) + ")" : "batch";
    }
}
