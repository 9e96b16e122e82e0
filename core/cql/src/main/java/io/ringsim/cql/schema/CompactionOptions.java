package io.ringsim.cql.schema;

import static io.ringsim.cql.response.CqlError.config;
import static io.ringsim.cql.schema.SubOptions.require;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The validation of the {@code compaction} option. It follows {@code CompactionParams#validate} and each strategy's
 * {@code validateOptions}. Each check takes the sub-options that it knows out of {@link SubOptions}, even if it does not
 * need their values, and any sub-option that remains at the end is rejected as unknown. For a missing sub-option, the
 * checks use a valid stand-in value, which is not stored.
 */
final class CompactionOptions {
    static final String PACKAGE = "org.apache.cassandra.db.compaction.";
    private static final String UNIFIED = "UnifiedCompactionStrategy";
    private static final String BOOLEAN = "(?i)true|false";
    private static final String CHECK_FREQUENCY = "expired_sstable_check_frequency_seconds";
    private static final String AGGRESSIVE_EXPIRATION = "unsafe_aggressive_sstable_expiration";
    private static final String SCALING = "N|L[0-9]+|T[0-9]+|[+-]?[0-9]+";
    private static final long DEFAULT_TARGET_SSTABLE_BYTES = 1L << 30;
    private static final long MIN_SSTABLE_BYTES = 1L << 20;
    private static final String UNIT_PREFIXES = "KMGTPE";
    /** Matches a size such as {@code 1.5 GiB}. The groups are the number, the unit prefix, and the "i" of a binary unit. */
    private static final Pattern SIZE =
            Pattern.compile("([+-]?\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)\\s*(?:([" + UNIT_PREFIXES + "])(i)?)?B");

    private final SubOptions options;

    private CompactionOptions(SortedMap<String, String> requested) {
        options = new SubOptions(requested);
    }

    /** Returns the validated option as the schema stores it, with the full class name and default thresholds. */
    static SortedMap<String, String> normalize(SortedMap<String, String> requested) {
        var stored = new TreeMap<>(requested);
        var name = stored.remove("class");
        if (name == null) {
            throw config("Missing sub-option 'class' for the 'compaction' option");
        }
        var strategy = name.contains(".") ? name : PACKAGE + name;
        if (!strategy.equals(PACKAGE + UNIFIED)) {
            stored.putIfAbsent("min_threshold", "4");
            stored.putIfAbsent("max_threshold", "32");
        }
        new CompactionOptions(stored).check(strategy);
        stored.put("class", strategy);
        return stored;
    }

    private void check(String strategy) {
        checkCommon();
        switch (strategy) {
            case PACKAGE + "SizeTieredCompactionStrategy" -> checkSizeTiered();
            case PACKAGE + "LeveledCompactionStrategy" -> checkLeveled();
            case PACKAGE + "TimeWindowCompactionStrategy" -> checkTimeWindow();
            case PACKAGE + UNIFIED -> checkUnified();
            default -> throw config("Unable to find compaction strategy class '" + strategy + "'");
        }
        require(
                options.remainingNames().isEmpty(),
                "Properties specified " + options.remainingNames() + " are not understood by "
                        + strategy.substring(PACKAGE.length()));
    }

    private <N> Optional<N> takeNumber(String name, Function<String, N> parser) {
        return takeNumber(name, parser, "int (base10)");
    }

    private <N> Optional<N> takeNumber(String name, Function<String, N> parser, String type) {
        return options.take(name, parser, text -> text + " is not a parsable " + type + " for " + name);
    }

    private void checkCommon() {
        options.takeMatching(
                "provide_overlapping_tombstones",
                "(?i)none|row|cell",
                text -> "Invalid value " + text.toUpperCase(Locale.ROOT)
                        + " for 'provide_overlapping_tombstones' compaction sub-option"
                        + " - must be one of the following [NONE, ROW, CELL].");
        float ratio = takeNumber("tombstone_threshold", Float::valueOf).orElse(0f);
        require(
                ratio >= 0,
                String.format(Locale.ROOT, "tombstone_threshold must be greater than 0, but was %f", ratio));
        long interval =
                takeNumber("tombstone_compaction_interval", Long::valueOf).orElse(0L);
        require(interval >= 0, "tombstone_compaction_interval must be greater than 0, but was " + interval);
        options.takeMatching(
                "unchecked_tombstone_compaction",
                BOOLEAN,
                text -> "'unchecked_tombstone_compaction' should be either 'true' or 'false', not '" + text + "'");
        options.takeMatching("log_all", BOOLEAN, text -> "'log_all' should either be 'true' or 'false', not " + text);
        options.takeMatching("enabled", BOOLEAN, text -> "enabled should either be 'true' or 'false', not " + text);
        options.take("only_purge_repaired_tombstones");
    }

    private void checkSizeTiered() {
        long size = takeNumber("min_sstable_size", Long::valueOf).orElse(0L);
        require(size >= 0, "min_sstable_size must be non negative: " + size);
        double low = takeNumber("bucket_low", Double::valueOf, "float").orElse(0.5);
        double high = takeNumber("bucket_high", Double::valueOf, "float").orElse(1.5);
        require(
                high > low,
                "bucket_high value (" + high + ") is less than or equal to the bucket_low value (" + low + ")");
        int min = takeThreshold("min_threshold");
        int max = takeThreshold("max_threshold");
        require(
                min > 0 && max > 0,
                "Disabling compaction by setting compaction thresholds to 0 has been removed,"
                        + " set the compaction option 'enabled' to false instead.");
        require(min > 1, "Min compaction threshold cannot be less than 2 (got " + min + ")");
        require(
                min <= max,
                "Min compaction threshold (got " + min + ") cannot be greater than max compaction threshold (got " + max
                        + ")");
    }

    private int takeThreshold(String name) {
        return options.take(
                        name,
                        Integer::parseUnsignedInt,
                        text -> "Invalid value " + text + " for '" + name
                                + "' compaction sub-option - must be an integer")
                .orElseThrow();
    }

    private void checkLeveled() {
        for (var name : List.of("sstable_size_in_mb", "fanout_size")) {
            int value = takeNumber(name, Integer::valueOf).orElse(1);
            require(value > 0, name + " must be larger than 0, but was " + value);
        }
        options.take("single_sstable_uplevel");
        checkSizeTiered();
    }

    private void checkTimeWindow() {
        options.takeMatching(
                "timestamp_resolution",
                "(MILLI|MICRO|NANO)?SECONDS",
                text -> text + " is not valid for timestamp_resolution");
        options.takeMatching(
                "compaction_window_unit",
                "MINUTES|HOURS|DAYS",
                text -> text + " is not valid for compaction_window_unit");
        int size = takeNumber("compaction_window_size", Integer::valueOf).orElse(1);
        require(size > 0, size + " must be greater than 1 for compaction_window_size");
        long frequency = takeNumber(CHECK_FREQUENCY, Long::valueOf).orElse(0L);
        require(frequency >= 0, CHECK_FREQUENCY + " must not be negative, but was " + frequency);
        options.takeMatching(
                AGGRESSIVE_EXPIRATION,
                "(?i)false",
                text -> text.matches(BOOLEAN)
                        ? AGGRESSIVE_EXPIRATION
                                + " is requested but not allowed, restart cassandra with -Dcassandra.allow_"
                                + AGGRESSIVE_EXPIRATION + "=true to allow it"
                        : AGGRESSIVE_EXPIRATION + " is not 'true' or 'false' (" + text + ")");
        checkSizeTiered();
    }

    private void checkUnified() {
        options.take("scaling_parameters").ifPresent(CompactionOptions::checkScalingParameters);
        int shards = takeNumber("base_shard_count", Integer::valueOf).orElse(1);
        require(shards > 0, "Invalid configuration, base_shard_count should be positive: " + shards);
        checkUnifiedSizes();
        takeNumber("max_sstables_to_compact", Integer::valueOf);
        long frequency =
                takeNumber(CHECK_FREQUENCY, Long::valueOf, "long (base10)").orElse(1L);
        require(frequency > 0, "Invalid configuration, " + CHECK_FREQUENCY + " should be positive: " + frequency);
        options.takeMatching(
                AGGRESSIVE_EXPIRATION,
                BOOLEAN,
                text -> AGGRESSIVE_EXPIRATION + " should either be 'true' or 'false', not " + text);
        options.takeMatching(
                "overlap_inclusion_method",
                "(?i)none|single|transitive",
                text -> "Invalid overlap inclusion method " + text
                        + ". The valid options are [NONE, SINGLE, TRANSITIVE].");
        options.take(
                "sstable_growth",
                CompactionOptions::parseGrowth,
                text -> "sstable_growth is not a valid number between 0 and 1: For input string: \"" + text + '"');
    }

    private static void checkScalingParameters(String text) {
        for (var parameter : Pattern.compile(",").splitAsStream(text).toList()) {
            var level = parameter.trim();
            require(level.matches(SCALING), "Scaling parameter " + level + " must match " + SCALING);
            require(!level.matches("[LT]0*[01]"), "Fan factor cannot be lower than 2 in " + level);
        }
    }

    /** Parses a fraction or a percentage. */
    private static double parseGrowth(String text) {
        double growth = Double.parseDouble(text.trim().replaceFirst("%$", "")) / (text.contains("%") ? 100 : 1);
        require(growth >= 0 && growth <= 1, "sstable_growth " + text + " must be between 0 and 1");
        return growth;
    }

    private void checkUnifiedSizes() {
        long target = takeSstableSize("target_sstable_size").orElse(DEFAULT_TARGET_SSTABLE_BYTES);
        takeSstableSize("flush_size_override");
        long min = options.take(
                        "min_sstable_size",
                        CompactionOptions::parseSize,
                        text -> text + " is not a valid size in bytes for min_sstable_size")
                .orElse(0L);
        require(min >= 0, "Invalid configuration, min_sstable_size should be greater than or equal to 0 (zero)");
        require(
                min < target * Math.sqrt(0.5),
                "Invalid configuration, min_sstable_size (" + formatSize(min)
                        + ") should be less than 70% of the targetSSTableSize (" + formatSize(target) + ")");
    }

    private Optional<Long> takeSstableSize(String name) {
        return options.take(
                name,
                text -> parseSstableSize(name, text),
                text -> name + " " + text + " is not a valid size in bytes: " + text
                        + (text.endsWith("B")
                                ? " is not a number with a unit such as MiB"
                                : " does not end in unit B"));
    }

    private static long parseSstableSize(String name, String text) {
        long size = parseSize(text);
        require(size < Long.MAX_VALUE, name + " " + text + " is out of range of Long.");
        require(size >= MIN_SSTABLE_BYTES, name + " " + text + " is not acceptable, size must be at least 1.000MiB");
        return size;
    }

    private static long parseSize(String text) {
        var size = SIZE.matcher(text);
        if (!size.matches()) {
            throw new NumberFormatException(text);
        }
        int power = size.group(2) == null ? 0 : UNIT_PREFIXES.indexOf(size.group(2)) + 1;
        int base = size.group(3) == null ? 1000 : 1024;
        return (long) (Double.parseDouble(size.group(1)) * StrictMath.pow(base, power));
    }

    /** Formats a size in the largest binary unit that it reaches. Each unit is 2^10 times the previous one. */
    private static String formatSize(long bytes) {
        int power = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / 10;
        return power == 0
                ? bytes + "B"
                : String.format(
                        Locale.ROOT,
                        "%.3f%siB",
                        (double) bytes / (1L << (10 * power)),
                        UNIT_PREFIXES.charAt(power - 1));
    }
}
