package io.ringsim.scenario.file;

import io.ringsim.host.HostSettings.Tuning;
import io.ringsim.host.Profile;
import io.ringsim.host.Setting;
import io.ringsim.host.SettingTable;
import io.ringsim.input.MalformedText;
import io.ringsim.input.Problems;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.nodetool.NodeConfig;
import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.movement.SourcePolicies;
import io.ringsim.runtime.SchedulingPolicy;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.ModelPlugins;
import io.ringsim.scenario.PluginSyntax;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.sim.MembershipKind;
import io.ringsim.sim.ServiceCosts;
import io.ringsim.sim.TokenAllocation;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads and writes {@code model:}. */
final class ModelReader {
    private static final int CORES_MAX = 1024;
    private static final int REPLICAS_MAX = 100;
    static final String FOR_REPLICAS = "allocate_tokens_for_local_replication_factor";
    static final String FOR_KEYSPACE = "allocate_tokens_for_keyspace";

    private static final String UNKNOWN = "unknown";
    private static final String OTHERS = "others";
    private static final String CAPACITY = "{ \"$ref\": \"#/$defs/size\" }, { \"const\": \"unknown\" }";

    /** The settings of the table that are keys of {@code model} and of {@code model.storage}, by key. */
    private static final Map<String, Setting<?>> SETTINGS = settings("");

    private static final Map<String, Setting<?>> STORAGE_SETTINGS = settings("storage.");

    private static final MappingSchema STORAGE = shape(STORAGE_SETTINGS).optionalKey("gc_grace", "time");

    static final MappingSchema SHAPE = OverrideReader.addedTo(shape(SETTINGS)
            .optionalKey("gossip_interval", "time")
            .optionalKey("phi_convict_threshold", "{ \"type\": \"number\", \"minimum\": 5, \"maximum\": 16 }")
            .optionalKey("failure_detector", "plugin")
            .optionalKey("token_allocator", "plugin")
            .optionalKey(FOR_REPLICAS, integer(1, REPLICAS_MAX))
            .optionalKey(FOR_KEYSPACE, "{ \"type\": \"string\" }")
            .optionalKey("stream_sources", "plugin")
            .optionalKey(
                    "network",
                    MappingSchema.EMPTY
                            .optionalKey("latency", "latency")
                            .optionalKey("inter_dc_latency", "latency")
                            .optionalKey("bandwidth", "rate")
                            .optionalKey("loss", "share")
                            .json())
            .optionalKey(
                    "disk",
                    MappingSchema.EMPTY
                            .optionalKey("read", "finite_rate")
                            .optionalKey("write", "finite_rate")
                            .optionalKey(
                                    "capacity",
                                    "{ \"anyOf\": [ " + CAPACITY
                                            + ", { \"type\": \"object\", \"additionalProperties\": { \"anyOf\": [ "
                                            + CAPACITY + " ] } } ] }")
                            .optionalKey("iops", "count")
                            .optionalKey("read_size", "size")
                            .json())
            .optionalKey(
                    "cpu",
                    MappingSchema.EMPTY
                            .optionalKey("cores", integer(1, CORES_MAX))
                            .optionalKey("per_request", "latency")
                            .optionalKey("per_streamed_mib", "time")
                            .optionalKey("per_rewritten_mib", "time")
                            .json())
            .optionalKey("scheduling", "{ \"enum\": [ \"seeded\", \"priorities\" ] }")
            .optionalKey("storage", STORAGE.json()));

    private final Latencies latencies;
    private final Problems problems;
    private final List<Yaml> namedNodes = new ArrayList<>();
    private final OverrideReader overrides;

    ModelReader(ScenarioSymbols known) {
        this.problems = known.problems();
        this.overrides = new OverrideReader(known, this);
        this.latencies = new Latencies(problems);
    }

    private static Map<String, Setting<?>> settings(String prefix) {
        var settings = new LinkedHashMap<String, Setting<?>>();
        SettingTable.all().stream()
                .filter(setting -> setting.name().matches(Pattern.quote(prefix) + "\\w+"))
                .forEach(setting -> settings.put(setting.name().substring(prefix.length()), setting));
        return settings;
    }

    private static MappingSchema shape(Map<String, Setting<?>> settings) {
        var shape = MappingSchema.EMPTY;
        for (var entry : settings.entrySet()) {
            shape = shape.optionalKey(entry.getKey(), entry.getValue().schema());
        }
        return shape;
    }

    private static String integer(int min, int max) {
        return "{ \"type\": \"integer\", \"minimum\": " + min + ", \"maximum\": " + max + " }";
    }

    /** Reads the settings, and rejects those that would have no effect with this profile and membership. */
    Model read(Keys keys, Profile profile, MembershipKind membership, List<KeyspaceSpec> keyspaces) {
        var model = Model.defaults(profile);
        var tuning = tuning(keys, SETTINGS, model.tuning(), profile);
        var hardware = hardware(keys, model);
        Optional<Keys> storage = keys.map("storage");
        var read = new Model(
                storage.map(map -> tuning(map, STORAGE_SETTINGS, tuning, profile))
                        .orElse(tuning),
                keys.read("gossip_interval", ModelReader::interval).orElse(model.gossipInterval()),
                keys.read("phi_convict_threshold", NodeConfig::phi).orElse(model.phiConvictThreshold()),
                hardware.network(),
                hardware.disk(),
                hardware.costs(),
                storage.flatMap(map -> map.read("gc_grace", Units::time)).orElse(model.gcGrace()),
                plugins(keys, keyspaces),
                overrides.read(keys, model),
                keys.read("scheduling", ModelReader::scheduling).orElse(model.scheduling()));
        storage.ifPresent(Keys::finish);
        keys.finish();
        var detector = read.plugins().failureDetector();
        if (detector.isPresent() && read.phiConvictThreshold() != model.phiConvictThreshold()) {
            reject(keys, "phi_convict_threshold", detector.get().toString(), "use failure_detector: phi-accrual");
        }
        if (membership == MembershipKind.AKKA_CLUSTER) {
            var cause = "membership akka-cluster, which runs with the configuration of a host";
            var remedy = "use membership: cluster or gossip";
            if (detector.isPresent()) {
                reject(keys, "failure_detector", cause, remedy);
            }
            if (!read.gossipInterval().equals(model.gossipInterval())) {
                reject(keys, "gossip_interval", cause, remedy);
            }
            if (read.phiConvictThreshold() != model.phiConvictThreshold()) {
                reject(keys, "phi_convict_threshold", cause, remedy);
            }
        }
        return read;
    }

    /** Returns the model with the values that the keys {@code network}, {@code disk} and {@code cpu} give. */
    Model hardware(Keys keys, Model model) {
        var network = OverrideReader.section(keys, "network");
        var disk = OverrideReader.section(keys, "disk");
        return model.with(costs(OverrideReader.section(keys, "cpu"), disk, model.costs()))
                .with(network.map(map -> network(map, model.network())).orElse(model.network()))
                .with(disk.map(map -> disk(map, model.disk())).orElse(model.disk()));
    }

    /** Reports the unknown nodes that the settings name. Call this after the timeline has declared its nodes. */
    void checkNodes(ScenarioSymbols known) {
        namedNodes.forEach(node -> known.node(node, "capacity"));
        overrides.checkTargets();
    }

    private ModelPlugins plugins(Keys keys, List<KeyspaceSpec> keyspaces) {
        var detector = PluginSyntax.read(ModelPlugins.DETECTORS, keys, "failure_detector", problems);
        var allocator = PluginSyntax.read(TokenAllocation.KIND, keys, "token_allocator", problems);
        var replicas = keys.read(FOR_REPLICAS, text -> Units.count(text, 1, REPLICAS_MAX));
        var keyspace = keys.read(FOR_KEYSPACE, name -> allocationKeyspace(name, keyspaces));
        if (allocator.isPresent()) {
            keys.present(List.of(FOR_REPLICAS, FOR_KEYSPACE))
                    .forEach(key -> reject(keys, key, allocator.get().toString(), "use token_allocator: cassandra"));
        } else if (replicas.isPresent() && keyspace.isPresent()) {
            reject(keys, FOR_REPLICAS, FOR_KEYSPACE, "omit " + FOR_KEYSPACE);
        } else if (keys.has("token_allocator") && replicas.isEmpty() && keyspace.isEmpty()) {
            replicas = Optional.of(CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR);
        }
        return new ModelPlugins(
                detector,
                allocator,
                PluginSyntax.read(SourcePolicies.KIND, keys, "stream_sources", problems),
                replicas.map(OptionalInt::of).orElseGet(OptionalInt::empty),
                keyspace);
    }

    /** Rejects an explicit request for Cassandra's allocator if the partitioner's ranges have no size. */
    static void checkAllocator(Keys keys, Model model, Partitioner partitioner) {
        if (partitioner.preservesOrder()
                && (model.plugins().allocateForReplicas().isPresent()
                        || model.plugins().allocateForKeyspace().isPresent())) {
            keys.present(List.of("token_allocator", FOR_REPLICAS, FOR_KEYSPACE))
                    .forEach(key -> reject(
                            keys, key, partitioner.name() + ", whose tokens are random", "use Murmur3Partitioner"));
        }
    }

    private static String allocationKeyspace(String name, List<KeyspaceSpec> keyspaces) {
        var replication = keyspaces.stream()
                .filter(keyspace -> keyspace.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new MalformedText(
                        "keyspace '" + name + "' is not known",
                        Suggestion.remedy(
                                name, keyspaces.stream().map(KeyspaceSpec::name).toList())))
                .replication();
        try {
            CassandraTokenAllocator.forKeyspace(ReplicationStrategy.of(replication.className(), replication.options()));
            return name;
        } catch (IllegalArgumentException unsupported) {
            throw new MalformedText(String.valueOf(unsupported.getMessage()), "use " + FOR_REPLICAS);
        }
    }

    private static void reject(Keys keys, String key, String cause, String remedy) {
        keys.error(key, key + " has no effect with " + cause, remedy + ", or remove the key");
    }

    private static Tuning tuning(Keys keys, Map<String, Setting<?>> settings, Tuning defaults, Profile profile) {
        var tuning = defaults;
        for (var entry : settings.entrySet()) {
            var key = entry.getKey();
            var before = tuning;
            try {
                tuning = keys.read(key, text -> entry.getValue().read(text, before, profile))
                        .orElse(before);
            } catch (Setting.NoEffect unused) {
                keys.error(key, unused.description(key), unused.remedy());
            }
        }
        return tuning;
    }

    /** Returns the mapping under a key that can also have a single value. */
    private static Optional<Keys> mapping(Keys keys, String key) {
        return keys.value(key).filter(Yaml.Mapping.class::isInstance).flatMap(any -> keys.map(key));
    }

    private Model.Network network(Keys keys, Model.Network network) {
        var read = new Model.Network(
                latencies.read(keys, "latency", network.latency()),
                latencies.read(keys, "inter_dc_latency", network.interDcLatency()),
                keys.read("bandwidth", Units::rate).map(Rate::new).orElse(network.bandwidth()),
                keys.read("loss", Units::fraction).orElse(network.loss()));
        keys.finish();
        return read;
    }

    private ServiceCosts costs(Optional<Keys> cpu, Optional<Keys> disk, ServiceCosts costs) {
        var read = new ServiceCosts(
                cpu.flatMap(keys -> keys.read("cores", text -> Units.count(text, 1, CORES_MAX)))
                        .orElse(costs.cores()),
                cpu.map(keys -> latencies.read(keys, "per_request", costs.request()))
                        .orElse(costs.request()),
                cpu.flatMap(keys -> keys.read("per_streamed_mib", Units::time)).orElse(costs.perMebibyte()),
                cpu.flatMap(keys -> keys.read("per_rewritten_mib", Units::time)).orElse(costs.perRewrittenMebibyte()),
                disk.flatMap(keys -> keys.read("iops", text -> (long) Units.count(text, 1, 1_000_000_000)))
                        .orElse(costs.iops()),
                disk.flatMap(keys -> keys.read("read_size", text -> Units.size(text, 0, 1L << 30)))
                        .orElse(costs.readBytes()));
        cpu.ifPresent(Keys::finish);
        return read;
    }

    private static long capacity(String text) {
        return text.equals(UNKNOWN) ? Model.Disk.UNKNOWN : Units.size(text);
    }

    private Model.Disk disk(Keys keys, Model.Disk disk) {
        var capacities = new TreeMap<>(disk.capacities());
        var byNode = mapping(keys, "capacity");
        var capacity = byNode.isPresent()
                ? byNode.get().read(OTHERS, ModelReader::capacity)
                : keys.read("capacity", ModelReader::capacity);
        byNode.ifPresent(map -> map.forEach((name, size) -> {
            if (!name.equals(OTHERS)) {
                var node = new Yaml.Scalar(map.placeOf(name), name, false, false, false);
                namedNodes.add(node);
                Keys.read(node, "capacity", NodeId::new, problems)
                        .ifPresent(id -> Keys.read(size, name, ModelReader::capacity, problems)
                                .ifPresent(bytes -> capacities.put(id, bytes)));
            }
        }));
        var read = new Model.Disk(
                Rate.readFinite(keys, "read", disk.read()),
                Rate.readFinite(keys, "write", disk.write()),
                capacity.orElse(disk.capacity()),
                capacities);
        keys.finish();
        return read;
    }

    private static SchedulingPolicy scheduling(String text) {
        return switch (text) {
            case "seeded" -> SchedulingPolicy.SEEDED;
            case "priorities" -> SchedulingPolicy.PRIORITIES;
            default -> throw new MalformedText("scheduling '" + text + "' is not known", "use seeded or priorities");
        };
    }

    private static Duration interval(String text) {
        Duration interval = Units.time(text);
        if (interval.toMillis() == 0) {
            throw new MalformedText("the interval must be at least 1ms", "use 1s");
        }
        return interval;
    }

    static void write(Model model, YamlText yaml) {
        yaml.line(0, "model", "");
        SETTINGS.forEach((key, setting) -> yaml.line(1, key, setting.text(model.tuning())));
        yaml.line(1, "gossip_interval", Units.formatDuration(model.gossipInterval()));
        yaml.line(1, "phi_convict_threshold", Double.toString(model.phiConvictThreshold()));
        yaml.line(1, "scheduling", model.scheduling().name().toLowerCase(Locale.ROOT));
        Model.Network network = model.network();
        yaml.line(1, "network", "");
        yaml.line(2, "latency", Latencies.write(network.latency()));
        yaml.line(2, "inter_dc_latency", Latencies.write(network.interDcLatency()));
        yaml.line(2, "bandwidth", rate(network.bandwidth()));
        yaml.line(2, "loss", Units.formatFraction(network.loss()));
        yaml.line(1, "disk", "");
        yaml.line(2, "read", rate(model.disk().read()));
        yaml.line(2, "write", rate(model.disk().write()));
        yaml.line(2, "capacity", formatCapacities(model.disk()));
        var costs = model.costs();
        yaml.line(2, "iops", Long.toString(costs.iops()));
        yaml.line(2, "read_size", Units.formatSize(costs.readBytes()));
        yaml.line(1, "cpu", "");
        yaml.line(2, "cores", Integer.toString(costs.cores()));
        yaml.line(2, "per_request", Latencies.write(costs.request()));
        yaml.line(2, "per_streamed_mib", Units.formatDuration(costs.perMebibyte()));
        yaml.line(2, "per_rewritten_mib", Units.formatDuration(costs.perRewrittenMebibyte()));
        yaml.line(1, "storage", "");
        STORAGE_SETTINGS.forEach((key, setting) -> yaml.line(2, key, setting.text(model.tuning())));
        yaml.line(2, "gc_grace", Units.formatDuration(model.gcGrace()));
        OverrideReader.write(model.overrides(), yaml);
        model.plugins().failureDetector().ifPresent(plugin -> write("failure_detector", plugin, yaml));
        model.plugins().tokenAllocator().ifPresent(plugin -> write("token_allocator", plugin, yaml));
        model.plugins()
                .allocateForReplicas()
                .ifPresent(replicas -> yaml.line(1, FOR_REPLICAS, Integer.toString(replicas)));
        model.plugins().allocateForKeyspace().ifPresent(name -> yaml.line(1, FOR_KEYSPACE, YamlText.quoted(name)));
        model.plugins().streamSources().ifPresent(plugin -> write("stream_sources", plugin, yaml));
    }

    private static void write(String key, ConfiguredPlugin<?> plugin, YamlText yaml) {
        yaml.line(1, key, PluginSyntax.write(plugin).toString());
    }

    private static String rate(Rate rate) {
        return Units.formatRate(rate.bytesPerSecond());
    }

    private static String formatCapacities(Model.Disk disk) {
        var byNode = new InlineYaml().put(OTHERS, formatCapacity(disk.capacity()));
        disk.capacities().forEach((node, bytes) -> byNode.put(YamlText.quoted(node.value()), formatCapacity(bytes)));
        return disk.capacities().isEmpty() ? formatCapacity(disk.capacity()) : byNode.toString();
    }

    private static String formatCapacity(long bytes) {
        return bytes == Model.Disk.UNKNOWN ? UNKNOWN : Units.formatSize(bytes);
    }
}
