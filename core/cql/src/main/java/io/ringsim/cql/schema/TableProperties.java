package io.ringsim.cql.schema;

import static io.ringsim.cql.response.CqlError.config;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.type.InvalidValueException;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.SpeculativeRetry;
import io.ringsim.data.TableOptions;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoublePredicate;

/**
 * Validates and stores the table options of a WITH clause. All of Cassandra's options are accepted and reported back,
 * but the storage engine applies only a few. Each entry of a map-valued option is stored under the key
 * {@code option/entry}.
 */
public final class TableProperties {
    private static final String BLOOM_FILTER_CHANCE = "bloom_filter_fp_chance";
    private static final SortedMap<String, String> DEFAULTS = new TreeMap<>();
    /** The capacity of the row cache of a table that enables it, in partitions. */
    private static final int ROWS_CACHED = 1_000;

    private static final List<String> MAP_PROPERTIES = List.of("caching", "compaction", "compression", "extensions");

    static {
        for (var property : List.of(
                "additional_write_policy=99p",
                "bloom_filter_fp_chance=0.01",
                "caching/keys=ALL",
                "caching/rows_per_partition=NONE",
                "comment=",
                "compaction/class=" + CompactionOptions.PACKAGE + "SizeTieredCompactionStrategy",
                "compaction/max_threshold=32",
                "compaction/min_threshold=4",
                "compression/chunk_length_in_kb=16",
                "compression/class=" + CompressionOptions.PACKAGE + "LZ4Compressor",
                "crc_check_chance=1.0",
                "default_time_to_live=0",
                "gc_grace_seconds=864000",
                "max_index_interval=2048",
                "memtable_flush_period_in_ms=0",
                "min_index_interval=128",
                "read_repair=BLOCKING",
                "speculative_retry=99p")) {
            var parts = property.split("=", 2);
            DEFAULTS.put(parts[0], parts[1]);
        }
    }

    private static final List<String> PROPERTIES_WITHOUT_DEFAULT =
            List.of("allow_auto_snapshot", "cdc", "id", "incremental_backups", "memtable");
    private static final List<String> NUMERIC_PROPERTIES = List.of(
            "bloom_filter_fp_chance",
            "crc_check_chance",
            "default_time_to_live",
            "gc_grace_seconds",
            "max_index_interval",
            "memtable_flush_period_in_ms",
            "min_index_interval");

    /** The memtable configurations that Cassandra 5.0's {@code cassandra.yaml} defines. */
    private static final List<String> MEMTABLES = List.of("default", "skiplist", "trie");

    /** Cassandra's maximum TTL of 20 years, in seconds. */
    private static final int MAX_TTL_SECONDS = 630_720_000;

    private TableProperties() {}

    public static SortedMap<String, String> defaults() {
        return new TreeMap<>(DEFAULTS);
    }

    /**
     * Converts the storage engine's options to table properties. The capacities of the caches are lost, because the
     * {@code caching} property can only turn a cache on or off.
     */
    public static SortedMap<String, String> of(TableOptions options) {
        var properties = defaults();
        properties.put("gc_grace_seconds", Long.toString(options.gcGrace().toSeconds()));
        properties.put("default_time_to_live", Integer.toString(options.defaultTtl()));
        properties.put(BLOOM_FILTER_CHANCE, Double.toString(options.bloomFilterChance()));
        properties.put("caching/keys", options.keysCached() > 0 ? "ALL" : "NONE");
        properties.put("caching/rows_per_partition", options.rowsCached() > 0 ? "ALL" : "NONE");
        if (options.compression() == TableOptions.Compression.NONE) {
            properties.keySet().removeIf(key -> key.startsWith("compression/"));
            properties.put("compression/enabled", "false");
        } else {
            boolean isZstd = options.compression() == TableOptions.Compression.ZSTD;
            properties.put(
                    "compression/class", CompressionOptions.PACKAGE + (isZstd ? "ZstdCompressor" : "LZ4Compressor"));
            properties.put("compression/chunk_length_in_kb", Integer.toString(options.chunkLength() >> 10));
        }
        return properties;
    }

    /** Returns the existing properties with the given properties validated and applied. */
    public static SortedMap<String, String> merge(SortedMap<String, String> before, Statement.Properties requested) {
        var properties = new TreeMap<>(before);
        requested.texts().forEach((name, value) -> putText(properties, name, value));
        requested.maps().forEach((name, map) -> putMap(properties, name, map));

        // Leveled compaction has a higher default false-positive chance.
        if (!requested.texts().containsKey(BLOOM_FILTER_CHANCE)
                && requested.maps().containsKey("compaction")) {
            boolean isLeveled = properties.getOrDefault("compaction/class", "").endsWith(".LeveledCompactionStrategy");
            properties.put(
                    BLOOM_FILTER_CHANCE, isLeveled ? "0.1" : properties.getOrDefault(BLOOM_FILTER_CHANCE, "0.01"));
        }
        checkRanges(properties);
        return properties;
    }

    private static void putText(SortedMap<String, String> properties, String name, String value) {
        checkNameAndShape(name, /* isMap= */ false);
        if (isDoubleProperty(name)) {
            if (!value.matches("[-+]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d+)?")) {
                throw CqlError.syntax("Invalid double value " + value + " for '" + name + "'");
            }
        } else if (NUMERIC_PROPERTIES.contains(name) && !isInt(value)) {
            throw CqlError.syntax("Invalid integer value " + value + " for '" + name + "'");
        }
        properties.put(name, normalize(name, value));
    }

    /** Replaces all entries of a map-valued property. */
    private static void putMap(SortedMap<String, String> properties, String name, SortedMap<String, String> map) {
        checkNameAndShape(name, /* isMap= */ true);
        properties.keySet().removeIf(key -> key.startsWith(name + "/"));
        normalize(name, map).forEach((key, value) -> properties.put(name + "/" + key, value));
    }

    private static boolean isDoubleProperty(String name) {
        return name.endsWith("_chance");
    }

    private static boolean isInt(String value) {
        return value.matches("-?\\d+") && new BigInteger(ValueText.checkLength(value)).bitLength() < Integer.SIZE;
    }

    /** Returns the entries of a map-valued property, such as {@code compaction}. */
    public static SortedMap<String, String> subOptions(SortedMap<String, String> properties, String name) {
        var map = new TreeMap<String, String>();
        properties.forEach((key, value) -> {
            if (key.startsWith(name + "/")) {
                map.put(key.substring(name.length() + 1), value);
            }
        });
        return map;
    }

    /** Extracts the options that the storage engine applies. */
    public static TableOptions options(SortedMap<String, String> properties) {
        var defaultOptions = TableOptions.defaults();
        var caching = subOptions(properties, "caching");
        var compressor = subOptions(properties, "compression").getOrDefault("class", "");
        var compression = Arrays.stream(TableOptions.Compression.values())
                .filter(algorithm -> compressor.toUpperCase(Locale.ROOT).contains(algorithm.name()))
                .findFirst()
                .orElse(TableOptions.Compression.NONE);
        return new TableOptions(
                Duration.ofSeconds(Long.parseLong(properties.getOrDefault("gc_grace_seconds", "864000"))),
                Integer.parseInt(properties.getOrDefault("default_time_to_live", "0")),
                compression,
                defaultOptions.chunkLength(),
                Double.parseDouble(properties.getOrDefault("bloom_filter_fp_chance", "0.01")),
                defaultOptions.columnIndexSize(),
                caching.getOrDefault("keys", "ALL").equalsIgnoreCase("ALL") ? defaultOptions.keysCached() : 0,
                // The row cache holds whole partitions, so it cannot serve a limit on their rows.
                caching.getOrDefault("rows_per_partition", "NONE").equalsIgnoreCase("ALL") ? ROWS_CACHED : 0);
    }

    /** Rejects an unknown property, a map where a single value is expected, and the reverse. */
    private static void checkNameAndShape(String name, boolean isMap) {
        boolean isKnown = MAP_PROPERTIES.contains(name)
                || DEFAULTS.containsKey(name)
                || PROPERTIES_WITHOUT_DEFAULT.contains(name);
        if (!isKnown) {
            throw CqlError.syntax("Unknown property '" + name + "'");
        }
        if (MAP_PROPERTIES.contains(name) != isMap) {
            throw CqlError.syntax(
                    "Invalid value for property '" + name + "'. It should be a " + (isMap ? "string" : "map."));
        }
    }

    /**
     * Returns a property value in the form stored in the schema, which must be valid for the property's column in
     * {@code system_schema.tables}.
     */
    private static String normalize(String name, String value) {
        return switch (name) {
            case "cdc", "incremental_backups", "allow_auto_snapshot" -> String.valueOf(parseBoolean(name, value));
            case "id" -> requireParsable(name, SimpleType.UUID, value);
            case "speculative_retry", "additional_write_policy" -> normalizeRetryPolicy(value);
            case "memtable" -> {
                SubOptions.require(MEMTABLES.contains(value), "Memtable configuration \"" + value + "\" not found.");
                yield value;
            }
            default -> value;
        };
    }

    /**
     * Normalizes the value of {@code speculative_retry} or {@code additional_write_policy}. As in Cassandra, the error
     * message names {@code speculative_retry} for both options.
     */
    private static String normalizeRetryPolicy(String value) {
        try {
            return SpeculativeRetry.parse(value).toString();
        } catch (IllegalArgumentException invalid) {
            throw config(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    private static SortedMap<String, String> normalize(String name, SortedMap<String, String> map) {
        return switch (name) {
            case "compaction" -> CompactionOptions.normalize(map);
            case "compression" -> CompressionOptions.normalize(map);
            case "caching" -> normalizeCaching(map);
            default -> {
                map.values().forEach(value -> requireParsable(name, SimpleType.BLOB, value));
                yield map;
            }
        };
    }

    private static String requireParsable(String name, SimpleType type, String value) {
        try {
            ValueText.parse(type, value);
            return value;
        } catch (InvalidValueException e) {
            throw config("Invalid value for property '" + name + "': " + e.getMessage(), e);
        }
    }

    /** Returns the value of a boolean property, and rejects any other text as a syntax error. */
    public static boolean parseBoolean(String name, String value) {
        if (!value.matches("(?i)true|false|yes|no|0|1")) {
            throw CqlError.syntax("Invalid boolean value " + value + " for '" + name
                    + "'. Positive values can be '1', 'true' or 'yes'. Negative values can be '0', 'false' or 'no'.");
        }
        return value.matches("(?i)true|yes|1");
    }

    /** Rejects property values that are out of range. */
    private static void checkRanges(SortedMap<String, String> properties) {
        checkRange(
                properties,
                "bloom_filter_fp_chance",
                value -> value > 6.71E-5 && value <= 1,
                "must be larger than 6.71E-5 and less than or equal to 1.0");
        checkRange(
                properties,
                "crc_check_chance",
                value -> value >= 0 && value <= 1,
                "must be larger than or equal to 0 and smaller than or equal to 1.0");
        for (var name : List.of("default_time_to_live", "gc_grace_seconds", "memtable_flush_period_in_ms")) {
            checkRange(properties, name, value -> value >= 0, "must be greater than or equal to 0");
        }
        checkRange(
                properties,
                "default_time_to_live",
                value -> value <= MAX_TTL_SECONDS,
                "must be less than or equal to " + MAX_TTL_SECONDS);
        checkRange(properties, "min_index_interval", value -> value >= 1, "must be greater than or equal to 1");
        var minimum = properties.getOrDefault("min_index_interval", "128");
        checkRange(
                properties,
                "max_index_interval",
                value -> value >= Double.parseDouble(minimum),
                "must be greater than or equal to min_index_interval (" + minimum + ")");
        var repair = properties.getOrDefault("read_repair", "BLOCKING");
        if (!repair.matches("(?i)none|blocking")) {
            throw config(
                    "Invalid value " + repair + " for option 'read_repair': only 'NONE' and 'BLOCKING' are allowed");
        }
    }

    private static void checkRange(
            SortedMap<String, String> properties, String name, DoublePredicate isAllowed, String rule) {
        var text = properties.get(name);
        if (text != null && !isAllowed.test(Double.parseDouble(text))) {
            var formattedValue = isDoubleProperty(name) ? Double.toString(Double.parseDouble(text)) : text;
            throw config(name + " " + rule + " (got " + formattedValue + ")");
        }
    }

    private static SortedMap<String, String> normalizeCaching(SortedMap<String, String> caching) {
        caching.forEach(TableProperties::checkCachingOption);
        var normalized = new TreeMap<String, String>();
        for (var name : List.of("keys", "rows_per_partition")) {
            normalized.put(name, caching.getOrDefault(name, "NONE").toUpperCase(Locale.ROOT));
        }
        return normalized;
    }

    private static void checkCachingOption(String name, String value) {
        boolean isKeysOption = name.equals("keys");
        if (!isKeysOption && !name.equals("rows_per_partition")) {
            throw config(
                    "Invalid caching sub-options [" + name + "]: only 'keys' and 'rows_per_partition' are allowed");
        }
        if (!value.matches(isKeysOption ? "(?i)all|none" : "(?i)all|none|\\d+")) {
            throw config("Invalid value '" + value + "' for caching sub-option '" + name + "': only 'ALL'"
                    + (isKeysOption ? " and 'NONE'" : ", 'NONE', and integer values") + " are allowed");
        }
    }
}
