package io.ringsim.nodetool;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Units;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Reads the keys of a {@code cassandra.yaml} from Cassandra 0.7 to 5 that a scenario has too, and lists the others. */
public final class CassandraYaml {
    private static final int MAX_NUM_TOKENS = 4_096;
    private static final int MAX_ALLOCATION_FACTOR = 100;
    private static final String HINT_WINDOW = "max_hint_window";
    private static final String HINT_THROTTLE = "hinted_handoff_throttle";

    /** Matches a line with one of the keys by which a cassandra.yaml is recognized. */
    static final String SETTING_PATTERN =
            "^ *(cluster_name|num_tokens|partitioner|endpoint_snitch|data_file_directories|default_compaction|allocate_tokens_\\w+|\\w*stream_\\w+|compaction_throughput\\w*):";

    private static final Pattern SETTING = Pattern.compile(SETTING_PATTERN);

    /** The settings whose names in scenarios are not Cassandra's. */
    private static final Map<String, String> RENAMED =
            Collections.singletonMap("storage.commitlog_segment", "commitlog_segment_size");

    /** Before version 4.1, the unit of a setting was a suffix of its key, and the value a plain number. */
    private record Suffix(String text, UnaryOperator<String> withUnit) {}

    private static final List<Suffix> SUFFIXES = List.of(
            new Suffix("_in_ms", millis -> millis + "ms"),
            new Suffix("_in_secs", seconds -> seconds + "s"),
            new Suffix("_in_kb", kib -> Units.count(kib) + "KiB"),
            new Suffix("_in_mb", mib -> Units.count(mib) + "MiB"),
            new Suffix("_mb_per_sec", mib -> Units.count(mib) + "MiB/s"),
            new Suffix(
                    "_megabits_per_sec",
                    megabits -> Units.count(megabits, 0, Integer.MAX_VALUE) + NodeConfig.MEGABITS));

    private CassandraYaml() {}

    /**
     * Parses the file, or the settings that a Kubernetes operator's resource nests.
     *
     * @param settings the node settings to read. Each key is the name of a setting in scenarios. Each value validates
     *     a text in the syntax of scenarios, and throws {@link MalformedTextException} if the text is invalid
     * @throws io.ringsim.input.BadInputException with all errors in the file
     */
    public static NodeConfig read(Source source, Map<String, Consumer<String>> settings) {
        return read(source, settings, List.of());
    }

    /** Like {@link #read(Source, Map)}, for every node of a ring with the given datacenters. */
    static NodeConfig read(Source source, Map<String, Consumer<String>> settings, List<String> datacenters) {
        var problems = new Problems();
        Optional<Yaml> root = Yaml.readAsCassandra(source, problems);
        Optional<Keys> keys = root.flatMap(document -> keysIn(document, source, problems));
        problems.throwIfAny();
        OperatorResource.requireOneScope(root.orElseThrow(), datacenters);
        NodeConfig config =
                config(keys.orElseThrow(), OperatorResource.releaseIn(root.orElseThrow()), settings, problems);
        problems.throwIfAny();
        return config;
    }

    private static Optional<Keys> keysIn(Yaml root, Source source, Problems problems) {
        return Keys.of(OperatorResource.settingsIn(root, source), "", problems);
    }

    static boolean isSetting(String line) {
        return SETTING.matcher(line).find();
    }

    /** Returns the absolute paths in {@code data_file_directories}. */
    static List<String> dataDirectories(Source source) {
        var problems = new Problems();
        return Yaml.readAsCassandra(source, problems).flatMap(root -> keysIn(root, source, problems)).stream()
                .flatMap(keys -> keys.list("data_file_directories").stream())
                .map(item -> item instanceof Yaml.Scalar scalar ? scalar.text() : "")
                .filter(path -> path.startsWith("/"))
                .toList();
    }

    private static NodeConfig config(
            Keys keys, String release, Map<String, Consumer<String>> settings, Problems problems) {
        // Reading a key removes it from the unread keys. So this first call returns all keys of the file, and the last
        // call below returns the keys that a scenario has no use for.
        List<String> allKeys = keys.unreadKeys();
        return new NodeConfig(
                release,
                optionalText(keys, "cluster_name").orElse(""),
                optionalText(keys, "partitioner").orElse(""),
                readCount(keys, "num_tokens", 1, MAX_NUM_TOKENS),
                optionalText(keys, "initial_token")
                        .map(CassandraYaml::splitAtCommas)
                        .orElse(List.of()),
                seeds(keys, problems),
                settings(keys, settings),
                readPhi(keys),
                readSyncMode(keys),
                /* gcGrace= */ Optional.empty(),
                /* keyspaces= */ List.of(),
                new NodeConfig.Topology(
                        allKeys,
                        readCount(keys, "allocate_tokens_for_local_replication_factor", 1, MAX_ALLOCATION_FACTOR),
                        optionalText(keys, "allocate_tokens_for_keyspace").orElse(""),
                        className(keys, "default_compaction"),
                        className(keys, "endpoint_snitch")),
                keys.unreadKeys());
    }

    private static List<String> splitAtCommas(String text) {
        return Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    }

    /** Returns the simple name of the class that a key or its {@code class_name} gives, or an empty string. */
    private static String className(Keys keys, String key) {
        Optional<String> name = keys.peek(key).orElse(null) instanceof Yaml.Mapping
                ? keys.map(key).flatMap(map -> map.text("class_name"))
                : keys.peekText(key);
        return name.orElse("").replaceFirst(".*\\.", "");
    }

    private static Map<String, String> settings(Keys keys, Map<String, Consumer<String>> checks) {
        var settings = new LinkedHashMap<String, String>();
        for (var check : checks.entrySet()) {
            String name = check.getKey();
            Function<String, String> validate = text -> {
                check.getValue().accept(text);
                return text;
            };
            readSetting(keys, RENAMED.getOrDefault(name, name), validate).ifPresent(text -> settings.put(name, text));
        }
        if (!readSetting(keys, "hinted_handoff_enabled", Units::flag).orElse(true)) {
            settings.put(HINT_WINDOW, "0s");
        }
        return settings;
    }

    /** Reads a setting under its current or its older key. The parser gets the value in the syntax of scenarios. */
    private static <T> Optional<T> readSetting(Keys keys, String name, Function<String, T> parser) {
        Function<String, T> translating = text -> parser.apply(toScenarioSyntax(name, text));
        if (optionalText(keys, name).isPresent()) {
            return keys.read(name, translating);
        }
        for (var suffix : SUFFIXES) {
            if (optionalText(keys, name + suffix.text()).isPresent()) {
                return keys.read(
                        name + suffix.text(),
                        text -> translating.apply(suffix.withUnit().apply(text)));
            }
        }
        return Optional.empty();
    }

    /**
     * Translates a value into the syntax of scenarios. Cassandra differs in three ways: it accepts the booleans of YAML
     * 1.1, it writes the hint throttle as a size rather than a rate, and it uses a rate of zero for no limit.
     */
    private static String toScenarioSyntax(String name, String text) {
        if (text.matches("(?i)true|yes|on|false|no|off")) {
            return Boolean.toString(text.matches("(?i)true|yes|on"));
        }
        String value = name.equals(HINT_THROTTLE) && text.endsWith("B") ? text + "/s" : text;
        return value.matches("0+(\\.0+)?\\s*[A-Za-z]+/s") ? "unlimited" : value;
    }

    private static Optional<SyncMode> readSyncMode(Keys keys) {
        var period = readSetting(keys, "commitlog_sync_period", Units::time);
        var window = readSetting(keys, "commitlog_sync_group_window", Units::time);
        if (optionalText(keys, "commitlog_sync").isEmpty()) {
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
                        () -> new MalformedTextException("group has no window", "add commitlog_sync_group_window")));
            default -> throw new MalformedTextException("'" + mode + "' is not known", "use periodic, batch or group");
        });
    }

    /** Returns a key's value, treating a blank value as absent. */
    private static Optional<String> optionalText(Keys keys, String key) {
        boolean isBlank = keys.value(key).orElse(null) instanceof Yaml.Scalar scalar
                && scalar.text().isBlank();
        return isBlank ? Optional.empty() : keys.text(key);
    }

    private static OptionalInt readCount(Keys keys, String key, int min, int max) {
        return readSetting(keys, key, text -> OptionalInt.of(Units.count(text, min, max)))
                .orElse(OptionalInt.empty());
    }

    private static OptionalDouble readPhi(Keys keys) {
        return readSetting(keys, "phi_convict_threshold", text -> OptionalDouble.of(NodeConfig.parsePhi(text)))
                .orElse(OptionalDouble.empty());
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
                            .ifPresent(text -> seeds.addAll(splitAtCommas(text)));
                }
            }
        }
        seeds.removeIf(String::isEmpty);
        return seeds;
    }
}
