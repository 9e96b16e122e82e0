package io.ringsim.scenario.file;

import io.ringsim.host.Profile;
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
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Reads and writes {@code model:}. */
final class ModelReader {
    /** The smallest commit log segment, in bytes. A mutation may take up to half of a segment. */
    private static final long SEGMENT_MIN = 4 << 10;

    private static final int CORES_MAX = 1024;
    private static final int REPLICAS_MAX = 100;
    private static final String FOR_REPLICAS = "allocate_tokens_for_local_replication_factor";
    private static final String FOR_KEYSPACE = "allocate_tokens_for_keyspace";

    private static final String ENTIRE = "stream_entire_sstables";
    private static final String ENTIRE_THROUGHPUT = "entire_sstable_stream_throughput_outbound";
    private static final String ENTIRE_INTER_DC = "entire_sstable_inter_dc_stream_throughput_outbound";
    private static final String SHARED = "shared";
    private static final String UNKNOWN = "unknown";
    private static final String OTHERS = "others";
    private static final String RATE_OR_SHARED =
            "{ \"anyOf\": [ { \"$ref\": \"#/$defs/rate\" }, { \"const\": \"shared\" } ] }";
    private static final String CAPACITY = "{ \"$ref\": \"#/$defs/size\" }, { \"const\": \"unknown\" }";

    private static final MappingSchema STORAGE = MappingSchema.EMPTY
            .optionalKey("memtable", "size")
            .optionalKey("commitlog_segment", "size")
            .optionalKey("commitlog_append_delay", "time")
            .optionalKey("min_threshold", integer(2, 32))
            .optionalKey("gc_grace", "time");

    static final MappingSchema SHAPE = MappingSchema.EMPTY
            .optionalKey("stream_throughput_outbound", "rate")
            .optionalKey("inter_dc_stream_throughput_outbound", "rate")
            .optionalKey(ENTIRE, "flag")
            .optionalKey(ENTIRE_THROUGHPUT, RATE_OR_SHARED)
            .optionalKey(ENTIRE_INTER_DC, RATE_OR_SHARED)
            .optionalKey("max_streaming_retries", "{ \"$ref\": \"#/$defs/count\", \"maximum\": 1000 }")
            .optionalKey("resume_streaming_retries", "flag")
            .optionalKey(
                    "streaming_connections_per_host",
                    "{ \"$ref\": \"#/$defs/count\", \"minimum\": 1, \"maximum\": 100 }")
            .optionalKey("streaming_socket_timeout", "time")
            .optionalKey("ring_delay", "time")
            .optionalKey("gossip_interval", "time")
            .optionalKey("phi_convict_threshold", "{ \"type\": \"number\", \"minimum\": 5, \"maximum\": 16 }")
            .optionalKey("failure_detector", "plugin")
            .optionalKey("token_allocator", "plugin")
            .optionalKey(FOR_REPLICAS, integer(1, REPLICAS_MAX))
            .optionalKey(FOR_KEYSPACE, "{ \"type\": \"string\" }")
            .optionalKey("stream_sources", "plugin")
            .optionalKey("consistent_range_movement", "flag")
            .optionalKey("max_hint_window", "time")
            .optionalKey("read_repair_chance", "share")
            .optionalKey("commitlog_sync", CommitLogSync.TYPE)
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
                            .json())
            .optionalKey("compaction_throughput", "rate")
            .optionalKey("storage", "{ \"anyOf\": [ { \"const\": \"drawn\" }, " + STORAGE.json() + " ] }");

    private final Latencies latencies;
    private final Problems problems;
    private final List<Yaml> namedNodes = new ArrayList<>();

    ModelReader(Problems problems) {
        this.problems = problems;
        this.latencies = new Latencies(problems);
    }

    private static String integer(int min, int max) {
        return "{ \"type\": \"integer\", \"minimum\": " + min + ", \"maximum\": " + max + " }";
    }

    /** Reads the settings, and rejects those that would have no effect with this profile and membership. */
    Model read(Keys keys, Profile profile, MembershipKind membership, List<KeyspaceSpec> keyspaces) {
        var model = Model.defaults(profile);
        Optional<Keys> network = keys.map("network");
        Optional<Keys> disk = keys.map("disk");
        var costs = costs(keys.map("cpu"), disk, model.costs());
        var read = new Model(
                streaming(keys, model.streaming(), profile),
                keys.read("ring_delay", Units::time).orElse(model.ringDelay()),
                keys.read("gossip_interval", ModelReader::interval).orElse(model.gossipInterval()),
                keys.read("phi_convict_threshold", NodeConfig::phi).orElse(model.phiConvictThreshold()),
                keys.bool("consistent_range_movement").orElse(model.consistentRangeMovement()),
                keys.read("max_hint_window", Units::time).orElse(model.hintWindow()),
                keys.read("read_repair_chance", Units::fraction).orElse(model.readRepairChance()),
                keys.read("commitlog_sync", CommitLogSync::read).orElse(model.commitLogSync()),
                network.map(map -> network(map, model.network())).orElse(model.network()),
                disk.map(map -> disk(map, model.disk())).orElse(model.disk()),
                costs,
                rate(keys, "compaction_throughput", model.compactionThroughput()),
                storage(keys, model.storage()),
                plugins(keys, keyspaces));
        keys.finish();
        var detector = read.plugins().failureDetector();
        if (detector.isPresent() && read.phiConvictThreshold() != model.phiConvictThreshold()) {
            reject(keys, "phi_convict_threshold", detector.get().toString(), "use failure_detector: phi-accrual");
        }
        if (profile.streaming().maxStreamingRetries() == 0) {
            var cause = "profile " + profile + ", which never retries a file";
            var remedy = "use profile: ringsim or \"2.1\"";
            if (read.streaming().retries() != model.streaming().retries()) {
                reject(keys, "max_streaming_retries", cause, remedy);
            }
            if (read.streaming().resumesRetries()) {
                reject(keys, "resume_streaming_retries", cause, remedy);
            }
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

    /** Reports the unknown nodes that the settings name. Call this after the timeline has declared its nodes. */
    void checkNodes(ScenarioSymbols known) {
        namedNodes.forEach(node -> known.node(node, "capacity"));
    }

    private ModelPlugins plugins(Keys keys, List<KeyspaceSpec> keyspaces) {
        var detector = PluginSyntax.read(ModelPlugins.DETECTORS, keys, "failure_detector", problems);
        var allocator = PluginSyntax.read(TokenAllocation.KIND, keys, "token_allocator", problems);
        var replicas = keys.read(FOR_REPLICAS, text -> number(text, 1, REPLICAS_MAX));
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

    private static Model.Streaming streaming(Keys keys, Model.Streaming streaming, Profile profile) {
        return new Model.Streaming(
                rate(keys, "stream_throughput_outbound", streaming.throughput()),
                rate(keys, "inter_dc_stream_throughput_outbound", streaming.interDcThroughput()),
                entire(keys, streaming.entire(), profile),
                keys.read("max_streaming_retries", text -> number(text, 0, 1_000))
                        .orElse(streaming.retries()),
                keys.bool("resume_streaming_retries").orElse(streaming.resumesRetries()),
                keys.read("streaming_connections_per_host", text -> number(text, 1, 100))
                        .orElse(streaming.connectionsPerHost()),
                keys.read("streaming_socket_timeout", Units::time).orElse(streaming.socketTimeout()));
    }

    private static Model.EntireSSTables entire(Keys keys, Model.EntireSSTables defaults, Profile profile) {
        boolean enabled = keys.bool(ENTIRE).orElse(defaults.enabled());
        if (enabled && !defaults.enabled()) {
            reject(keys, ENTIRE, "profile " + profile + ", which streams only sections", "use profile 4.0 or later");
        }
        return new Model.EntireSSTables(
                enabled,
                entireLimit(keys, ENTIRE_THROUGHPUT, defaults.throughput(), profile),
                entireLimit(keys, ENTIRE_INTER_DC, defaults.interDcThroughput(), profile));
    }

    private static Optional<Rate> entireLimit(Keys keys, String key, Optional<Rate> fallback, Profile profile) {
        var limit = keys.read(
                        key,
                        text -> text.equals(SHARED) ? Optional.<Rate>empty() : Optional.of(new Rate(Units.rate(text))))
                .orElse(fallback);
        if (profile != Profile.RINGSIM && limit.isPresent() != fallback.isPresent()) {
            keys.error(
                    key,
                    "profile " + profile + (limit.isPresent() ? " has no" : " always has a")
                            + " separate limit for entire SSTables",
                    (limit.isPresent() ? "use profile 4.1 or later" : "use a rate") + ", or remove the key");
        }
        return limit;
    }

    private Model.Network network(Keys keys, Model.Network network) {
        var read = new Model.Network(
                latencies.read(keys, "latency", network.latency()),
                latencies.read(keys, "inter_dc_latency", network.interDcLatency()),
                rate(keys, "bandwidth", network.bandwidth()),
                keys.read("loss", Units::fraction).orElse(network.loss()));
        keys.finish();
        return read;
    }

    private ServiceCosts costs(Optional<Keys> cpu, Optional<Keys> disk, ServiceCosts costs) {
        var read = new ServiceCosts(
                cpu.flatMap(keys -> keys.read("cores", text -> number(text, 1, CORES_MAX)))
                        .orElse(costs.cores()),
                cpu.map(keys -> latencies.read(keys, "per_request", costs.request()))
                        .orElse(costs.request()),
                cpu.flatMap(keys -> keys.read("per_streamed_mib", Units::time)).orElse(costs.perMebibyte()),
                disk.flatMap(keys -> keys.read("iops", text -> (long) number(text, 1, 1_000_000_000)))
                        .orElse(costs.iops()),
                disk.flatMap(keys -> keys.read("read_size", text -> size(text, 0, 1L << 30)))
                        .orElse(costs.readBytes()));
        cpu.ifPresent(Keys::finish);
        return read;
    }

    private static long capacity(String text) {
        return text.equals(UNKNOWN) ? Model.Disk.UNKNOWN : Units.size(text);
    }

    private Model.Disk disk(Keys keys, Model.Disk disk) {
        var capacities = new TreeMap<NodeId, Long>();
        var byNode =
                keys.value("capacity").filter(Yaml.Mapping.class::isInstance).flatMap(any -> keys.map("capacity"));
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

    private static Model.Storage storage(Keys keys, Model.Storage storage) {
        if (keys.value("storage").filter(Yaml.Mapping.class::isInstance).isEmpty()) {
            return keys.read("storage", ModelReader::drawn).orElse(storage);
        }
        return keys.map("storage")
                .map(map -> {
                    var read = new Model.Storage(
                            map.read("memtable", text -> size(text, 1, Long.MAX_VALUE))
                                    .orElse(storage.memtable()),
                            map.read("commitlog_segment", text -> size(text, SEGMENT_MIN, 1L << 30))
                                    .map(Long::intValue)
                                    .orElse(storage.segment()),
                            map.read("min_threshold", text -> number(text, 2, 32))
                                    .orElse(storage.compaction()),
                            map.read("gc_grace", Units::time).orElse(storage.gcGrace()),
                            map.read("commitlog_append_delay", Units::time).orElse(storage.appendDelay()));
                    map.finish();
                    return read;
                })
                .orElse(storage);
    }

    private static Model.Storage drawn(String text) {
        if (text.strip().equals("drawn")) {
            return Model.Storage.RANDOM;
        }
        throw new MalformedText("'" + text + "' is not a valid storage setting", "use drawn, or { memtable: 64MiB }");
    }

    private static long size(String text, long min, long max) {
        long size = Units.size(text);
        if (size < min || size > max) {
            throw new MalformedText(
                    "'" + text + "' is out of range",
                    "use a size from " + Units.formatSize(min) + " to " + Units.formatSize(max));
        }
        return size;
    }

    static Rate rate(Keys keys, String key, Rate fallback) {
        return keys.read(key, text -> new Rate(Units.rate(text))).orElse(fallback);
    }

    private static Duration interval(String text) {
        Duration interval = Units.time(text);
        if (interval.toMillis() == 0) {
            throw new MalformedText("the interval must be at least 1ms", "use 1s");
        }
        return interval;
    }

    private static int number(String text, int min, int max) {
        long number = Units.count(text);
        if (number < min || number > max) {
            throw new MalformedText("'" + text + "' is out of range", "use a number from " + min + " to " + max);
        }
        return (int) number;
    }

    static void write(Model model, YamlText yaml) {
        yaml.line(0, "model", "");
        Model.Streaming streaming = model.streaming();
        yaml.line(1, "stream_throughput_outbound", rate(streaming.throughput()));
        yaml.line(1, "inter_dc_stream_throughput_outbound", rate(streaming.interDcThroughput()));
        yaml.line(1, ENTIRE, Boolean.toString(streaming.entire().enabled()));
        yaml.line(
                1,
                ENTIRE_THROUGHPUT,
                streaming.entire().throughput().map(ModelReader::rate).orElse(SHARED));
        yaml.line(
                1,
                ENTIRE_INTER_DC,
                streaming.entire().interDcThroughput().map(ModelReader::rate).orElse(SHARED));
        yaml.line(1, "max_streaming_retries", Integer.toString(streaming.retries()));
        yaml.line(1, "resume_streaming_retries", Boolean.toString(streaming.resumesRetries()));
        yaml.line(1, "streaming_connections_per_host", Integer.toString(streaming.connectionsPerHost()));
        yaml.line(1, "streaming_socket_timeout", Units.formatDuration(streaming.socketTimeout()));
        yaml.line(1, "ring_delay", Units.formatDuration(model.ringDelay()));
        yaml.line(1, "gossip_interval", Units.formatDuration(model.gossipInterval()));
        yaml.line(1, "phi_convict_threshold", Double.toString(model.phiConvictThreshold()));
        yaml.line(1, "consistent_range_movement", Boolean.toString(model.consistentRangeMovement()));
        yaml.line(1, "max_hint_window", Units.formatDuration(model.hintWindow()));
        yaml.line(1, "read_repair_chance", Units.formatFraction(model.readRepairChance()));
        yaml.line(1, "commitlog_sync", CommitLogSync.write(model.commitLogSync()));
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
        yaml.line(1, "compaction_throughput", rate(model.compactionThroughput()));
        write(model.storage(), yaml);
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

    private static void write(Model.Storage storage, YamlText yaml) {
        yaml.line(1, "storage", storage.isRandom() ? "drawn" : "");
        if (!storage.isRandom()) {
            yaml.line(2, "memtable", Units.formatSize(storage.memtable()));
            yaml.line(2, "commitlog_segment", Units.formatSize(storage.segment()));
            if (!storage.appendDelay().isZero()) {
                yaml.line(2, "commitlog_append_delay", Units.formatDuration(storage.appendDelay()));
            }
            yaml.line(2, "min_threshold", Integer.toString(storage.compaction()));
            yaml.line(2, "gc_grace", Units.formatDuration(storage.gcGrace()));
        }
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
