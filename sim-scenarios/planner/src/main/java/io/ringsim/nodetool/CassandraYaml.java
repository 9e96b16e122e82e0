package io.ringsim.nodetool;

import io.ringsim.input.MalformedText;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Units;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Reads the keys of a {@code cassandra.yaml} from Cassandra 0.7 to 5 that a scenario has too, and lists the others. */
public final class CassandraYaml {
    /** Up to version 4.0, Cassandra counted a megabit as 1024 * 1024 bits. */
    private static final long BYTES_PER_MEGABIT = 1024 * 1024 / 8;

    /** An upper bound far above the bandwidth of any network card. */
    private static final int MAX_MEGABITS = 100_000_000;

    private CassandraYaml() {}

    /**
     * Parses the file.
     *
     * @throws io.ringsim.input.BadInput with all errors in the file
     */
    public static NodeConfig read(Source source) {
        var problems = new Problems();
        Optional<Keys> keys = Yaml.read(source, problems).flatMap(root -> Keys.of(root, "", problems));
        problems.throwIfAny();
        NodeConfig config = config(keys.orElseThrow(), problems);
        problems.throwIfAny();
        return config;
    }

    /** Returns the absolute paths in {@code data_file_directories}. */
    static List<String> dataDirectories(Source source) {
        var problems = new Problems();
        return Yaml.read(source, problems).flatMap(root -> Keys.of(root, "", problems)).stream()
                .flatMap(keys -> keys.list("data_file_directories").stream())
                .map(item -> item instanceof Yaml.Scalar scalar ? scalar.text() : "")
                .filter(path -> path.startsWith("/"))
                .toList();
    }

    private static NodeConfig config(Keys keys, Problems problems) {
        List<String> names = keys.unread();
        return new NodeConfig(
                optional(keys, "cluster_name").orElse(""),
                optional(keys, "partitioner").orElse(""),
                number(keys, "num_tokens", 1, 4_096),
                optional(keys, "initial_token")
                        .map(text -> Arrays.stream(text.split(",", -1))
                                .map(String::strip)
                                .toList())
                        .orElse(List.of()),
                seeds(keys, problems),
                rate(keys, "stream_throughput_outbound"),
                rate(keys, "inter_dc_stream_throughput_outbound"),
                phi(keys),
                number(keys, "max_streaming_retries", 0, 1_000),
                number(keys, "streaming_connections_per_host", 1, 100),
                millis(keys, "streaming_socket_timeout_in_ms"),
                List.of(),
                new NodeConfig.Topology(
                        names,
                        number(keys, "allocate_tokens_for_local_replication_factor", 1, 100),
                        optional(keys, "allocate_tokens_for_keyspace").orElse(""),
                        optional(keys, "stream_entire_sstables")
                                .flatMap(any -> keys.read("stream_entire_sstables", CassandraYaml::flag)),
                        rate(keys, "entire_sstable_stream_throughput_outbound"),
                        rate(keys, "entire_sstable_inter_dc_stream_throughput_outbound"),
                        keys.peek("default_compaction")
                                .filter(Yaml.Mapping.class::isInstance)
                                .flatMap(any -> keys.map("default_compaction"))
                                .flatMap(map -> map.text("class_name"))
                                .orElse("")
                                .replaceFirst(".*\\.", "")),
                new NodeConfig.WritePath(
                        hintWindow(keys),
                        OptionalDouble.empty(),
                        sync(keys),
                        segment(keys),
                        OptionalLong.empty(),
                        compactionThroughput(keys),
                        Optional.empty()),
                keys.unread());
    }

    private static Optional<Duration> hintWindow(Keys keys) {
        var window = time(keys, "max_hint_window");
        boolean isEnabled = optional(keys, "hinted_handoff_enabled").isEmpty()
                || keys.read("hinted_handoff_enabled", CassandraYaml::flag).orElse(true);
        return isEnabled ? window : Optional.of(Duration.ZERO);
    }

    /** Parses a boolean of YAML 1.1, which Cassandra uses. */
    private static boolean flag(String text) {
        if (!text.matches("(?i)true|yes|on|false|no|off")) {
            throw new MalformedText("'" + text + "' is neither true nor false", "use true or false");
        }
        return text.matches("(?i)true|yes|on");
    }

    /** Returns a time that has a unit from Cassandra 4.1 on, and the suffix {@code _in_ms} before. */
    private static Optional<Duration> time(Keys keys, String name) {
        return optional(keys, name).isPresent() ? keys.read(name, Units::time) : millis(keys, name + "_in_ms");
    }

    private static Optional<SyncMode> sync(Keys keys) {
        var period = time(keys, "commitlog_sync_period");
        var window = time(keys, "commitlog_sync_group_window");
        if (optional(keys, "commitlog_sync").isEmpty()) {
            if (period.filter(Duration::isZero).isPresent()) {
                keys.error(
                        keys.has("commitlog_sync_period") ? "commitlog_sync_period" : "commitlog_sync_period_in_ms",
                        "the commit log sync period is 0",
                        "use a positive period");
                return Optional.empty();
            }
            return period.map(SyncMode.Periodic::new);
        }
        return keys.read("commitlog_sync", mode -> switch (mode) {
            case "batch" -> SyncMode.batch();
            case "periodic" -> period.<SyncMode>map(SyncMode.Periodic::new).orElse(SyncMode.periodic());
            case "group" ->
                new SyncMode.Group(window.orElseThrow(
                        () -> new MalformedText("group has no window", "add commitlog_sync_group_window")));
            default -> throw new MalformedText("'" + mode + "' is not known", "use periodic, batch or group");
        });
    }

    private static OptionalInt segment(Keys keys) {
        if (optional(keys, "commitlog_segment_size").isEmpty()) {
            return number(keys, "commitlog_segment_size_in_mb", 1, 1024).stream()
                    .map(mib -> mib << 20)
                    .findFirst();
        }
        return keys.read("commitlog_segment_size", text -> {
                    long bytes = Units.size(text);
                    if (bytes < 1 << 20 || bytes > 1 << 30) {
                        throw new MalformedText("'" + text + "' is out of range", "use a size from 1MiB to 1GiB");
                    }
                    return OptionalInt.of((int) bytes);
                })
                .orElse(OptionalInt.empty());
    }

    private static OptionalLong compactionThroughput(Keys keys) {
        return optional(keys, "compaction_throughput").isPresent()
                ? of(keys.read("compaction_throughput", CassandraYaml::newRate))
                : number(keys, "compaction_throughput_mb_per_sec", 0, MAX_MEGABITS).stream()
                        .mapToLong(mib -> (long) mib << 20)
                        .findFirst();
    }

    /** Returns a key's value, treating a blank value as absent, because many files list keys without a value. */
    private static Optional<String> optional(Keys keys, String key) {
        boolean blank = keys.value(key)
                .filter(value -> value instanceof Yaml.Scalar scalar
                        && (scalar.isNull() || scalar.text().isBlank()))
                .isPresent();
        return blank ? Optional.empty() : keys.text(key);
    }

    private static OptionalInt number(Keys keys, String key, int min, int max) {
        if (optional(keys, key).isEmpty()) {
            return OptionalInt.empty();
        }
        Optional<Integer> number = keys.read(key, text -> {
            long count = Units.count(text);
            if (count < min || count > max) {
                throw new MalformedText("'" + text + "' is out of range", "use a number from " + min + " to " + max);
            }
            return (int) count;
        });
        return number.map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    private static OptionalLong rate(Keys keys, String name) {
        if (optional(keys, name).isPresent()) {
            return of(keys.read(name, CassandraYaml::newRate));
        }
        OptionalInt megabits = number(keys, name + "_megabits_per_sec", 0, MAX_MEGABITS);
        return megabits.isPresent() ? OptionalLong.of(megabits.getAsInt() * BYTES_PER_MEGABIT) : OptionalLong.empty();
    }

    private static OptionalLong of(Optional<Long> value) {
        return value.map(OptionalLong::of).orElse(OptionalLong.empty());
    }

    /** Parses a rate with a unit. In cassandra.yaml, zero means unlimited. */
    private static long newRate(String text) {
        return text.matches("0+(\\.0+)?\\s*[A-Za-z]+/s") ? 0 : Units.rate(text);
    }

    private static OptionalDouble phi(Keys keys) {
        if (optional(keys, "phi_convict_threshold").isEmpty()) {
            return OptionalDouble.empty();
        }
        return keys.read("phi_convict_threshold", NodeConfig::phi)
                .map(OptionalDouble::of)
                .orElse(OptionalDouble.empty());
    }

    private static Optional<Duration> millis(Keys keys, String key) {
        return optional(keys, key).isPresent() ? keys.read(key, text -> Units.time(text + "ms")) : Optional.empty();
    }

    /** Reads the seeds from {@code seed_provider: [{class_name: ..., parameters: [{seeds: "a,b"}]}]}. */
    private static List<String> seeds(Keys keys, Problems problems) {
        var seeds = new ArrayList<String>();
        for (Yaml provider : keys.list("seed_provider")) {
            if (!(provider instanceof Yaml.Mapping mapping)) {
                continue;
            }
            for (Yaml parameters : new Keys(mapping, "seed_provider", problems).list("parameters")) {
                if (parameters instanceof Yaml.Mapping list) {
                    new Keys(list, "parameters", problems)
                            .text("seeds")
                            .ifPresent(text -> Arrays.stream(text.split(",", -1))
                                    .map(String::strip)
                                    .filter(seed -> !seed.isEmpty())
                                    .forEach(seeds::add));
                }
            }
        }
        return seeds;
    }
}
