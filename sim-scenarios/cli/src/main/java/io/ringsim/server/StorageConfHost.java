package io.ringsim.server;

import static io.ringsim.storageconf.StorageConfElement.AUTHENTICATOR;
import static io.ringsim.storageconf.StorageConfElement.AUTO_BOOTSTRAP;
import static io.ringsim.storageconf.StorageConfElement.CLUSTER_NAME;
import static io.ringsim.storageconf.StorageConfElement.COLUMN_INDEX;
import static io.ringsim.storageconf.StorageConfElement.COMMIT_LOG;
import static io.ringsim.storageconf.StorageConfElement.CONCURRENT_READS;
import static io.ringsim.storageconf.StorageConfElement.CONCURRENT_WRITES;
import static io.ringsim.storageconf.StorageConfElement.CONSISTENCY_CHECKS;
import static io.ringsim.storageconf.StorageConfElement.FLUSH_DATA_BUFFER;
import static io.ringsim.storageconf.StorageConfElement.FLUSH_INDEX_BUFFER;
import static io.ringsim.storageconf.StorageConfElement.GC_GRACE;
import static io.ringsim.storageconf.StorageConfElement.HINTED_HANDOFF;
import static io.ringsim.storageconf.StorageConfElement.INITIAL_TOKEN;
import static io.ringsim.storageconf.StorageConfElement.LISTEN_ADDRESS;
import static io.ringsim.storageconf.StorageConfElement.MEMTABLE_AGE;
import static io.ringsim.storageconf.StorageConfElement.MEMTABLE_OPERATIONS;
import static io.ringsim.storageconf.StorageConfElement.MEMTABLE_THROUGHPUT;
import static io.ringsim.storageconf.StorageConfElement.PARTITIONER;
import static io.ringsim.storageconf.StorageConfElement.PHI;
import static io.ringsim.storageconf.StorageConfElement.ROW_WARNING;
import static io.ringsim.storageconf.StorageConfElement.RPC_TIMEOUT;
import static io.ringsim.storageconf.StorageConfElement.SLICED_BUFFER;
import static io.ringsim.storageconf.StorageConfElement.STORAGE_PORT;
import static io.ringsim.storageconf.StorageConfElement.THRIFT_ADDRESS;
import static io.ringsim.storageconf.StorageConfElement.THRIFT_PORT;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.coordinator.AcknowledgementRule;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.coordinator.ReadRepair;
import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions.Compression;
import io.ringsim.host.HostKeys;
import io.ringsim.host.HostSettings;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.config.OpenPorts;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.host.schema.SchemaFileUpdater;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Units;
import io.ringsim.operation.OperationSettings;
import io.ringsim.runtime.RealWorld;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.table.MemtableLimits;
import io.ringsim.storage.table.ResourceLimits;
import io.ringsim.storageconf.StorageConf;
import io.ringsim.storageconf.StorageConfElement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Converts a Cassandra 0.6 {@code storage-conf.xml} into the configuration of a host with one node. The host is named
 * after its IP address. As in EndPointSnitch, the second octet is the datacenter and the third octet is the rack.
 */
@RealWorld("resolves host names")
public final class StorageConfHost {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;

    /** The threads of the blocking dispatcher for flushes, compactions and the commit log, besides those for reads. */
    private static final int NON_READ_THREADS = 16;

    private static final int MAX_READ_THREADS = 1024;
    /** Half of the memtable memory is for the memtables that are being flushed; see {@link #memtableMemory}. */
    private static final double CLEANUP_THRESHOLD = 0.5;

    private final Path file;
    private final Problems problems = new Problems();
    private final StorageConf conf;
    private final StorageConfAddresses addresses;
    private final HostConfig hostConfig;

    StorageConfHost(Path file, Supplier<Config> defaults) {
        this.file = file;
        // Each of these steps adds its errors to the problems instead of throwing, so that the user sees all at once.
        this.conf = StorageConf.parse(file.toString(), Source.readFile(file, Source.MAX_SETTINGS_BYTES), problems);
        this.addresses = new StorageConfAddresses(conf, problems);
        var unsupported = new UnsupportedStorageConf(conf, problems);
        unsupported.rejectTopologyFiles();
        var access = conf.text(AUTHENTICATOR).endsWith("SimpleAuthenticator")
                ? new SimpleAuthenticator(file, System.getProperties(), problems).read()
                : CqlAccessSettings.OPEN;
        problems.throwIfAny();

        // The configuration includes the warnings, so it is built last.
        unsupported.warnAboutIgnoredElements();
        this.hostConfig = configure(access, defaults);
    }

    /**
     * Reads the file, and resolves its host names.
     *
     * @throws BadInputException with all errors in the file
     */
    public static StorageConfHost of(Path file) {
        return new StorageConfHost(file, ConfigFactory::load);
    }

    public HostConfig config() {
        return hostConfig;
    }

    /** Returns the effective value of every element, one per line, followed by the derived settings. */
    public String render() {
        var text = new StringBuilder();
        appendKeyspaces(text);
        appendElements(text);
        appendDerivedSettings(text);
        return text.toString();
    }

    private void appendKeyspaces(StringBuilder text) {
        for (var keyspace : conf.keyspaces()) {
            appendLine(
                    text,
                    "Keyspace " + keyspace.name(),
                    UnsupportedStorageConf.simpleClassName(keyspace.strategy()) + " ReplicationFactor="
                            + keyspace.replicationFactor().text() + " "
                            + UnsupportedStorageConf.simpleClassName(keyspace.snitch()));
            keyspace.families()
                    .forEach(family ->
                            appendLine(text, "  " + family.table().id().table(), family.attributes()));
        }
    }

    private void appendElements(StringBuilder text) {
        appendLine(text, "DataFileDirectories", String.join(", ", conf.dataDirectories()));
        appendLine(text, "Seeds", String.join(", ", addresses.seeds()));
        for (var element : StorageConfElement.values()) {
            var value = switch (element) {
                case LISTEN_ADDRESS -> addresses.listenAddress();
                case THRIFT_ADDRESS -> addresses.clientAddress();
                case COMMIT_LOG_ROTATION -> Integer.toString(conf.segmentSize() / MIB);
                default -> conf.text(element);
            };
            String defaultMark = conf.isSet(element) ? "" : " (default)";
            appendLine(text, element.xml(), value.isEmpty() ? "(none)" : value + defaultMark);
        }
    }

    private void appendDerivedSettings(StringBuilder text) {
        var settings = hostConfig.settings();
        appendLine(
                text,
                "node",
                settings.nodes().firstKey() + " in datacenter "
                        + settings.location().datacenter() + ", rack "
                        + settings.location().rack());
        appendLine(
                text,
                "memory for memtables",
                Units.formatSize(settings.tuning().engine().memory()));
        appendLine(
                text,
                "ring delay",
                Units.formatDuration(settings.tuning().operations().ringDelay()));
        appendLine(
                text,
                "admin server",
                hostConfig.admin().address() + ":" + hostConfig.admin().port());
    }

    private static void appendLine(StringBuilder text, String name, String value) {
        text.append(String.format("%-30s %s\n", name, value));
    }

    private HostConfig configure(CqlAccessSettings access, Supplier<Config> defaults) {
        var base = HostConfig.of(file, toHocon(), defaults);
        var tuning = base.settings().tuning();
        var keys = new HostKeys(file, base.akka().getConfig(HostKeys.ROOT), problems);
        var ports = new ClientPorts(
                addresses.clientAddress(), conf.integer(THRIFT_PORT), access.withTls(keys.clientTls(HostKeys.CQL_TLS)));
        var settings = base.settings()
                .with(ports)
                .with(configureRing(base.settings().ring()))
                .with(configureEngine(tuning.engine()))
                .with(configureRequests(tuning.requests()))
                .with(tuning.operations()
                        .withConsistentRangeMovement(false)
                        .asCassandra06(OperationSettings.LegacyDelays.DEFAULTS));
        keys.checkCqlLogin(ports, "set Authenticator to SimpleAuthenticator", HostConfig.PROPERTY_PREFIX);
        problems.throwIfAny();
        OpenPorts.warning(file, settings).ifPresent(problems::add);
        return new HostConfig(base.name(), settings, base.admin(), base.akka(), problems.warnings());
    }

    /** Returns the settings that have a key in a host's configuration file. */
    private Config toHocon() {
        Map<String, Object> rootKeys = Map.of(
                SchemaFileUpdater.STORAGE_CONF,
                file.toString(),
                "akka.cluster.failure-detector.threshold",
                conf.decimal(PHI),
                "ringsim.blocking-io-dispatcher.thread-pool-executor.fixed-pool-size",
                NON_READ_THREADS + Math.min(conf.integer(CONCURRENT_READS), MAX_READ_THREADS));
        var hostSection = ConfigFactory.parseMap(hostKeys(), file.toString()).atPath("ringsim.host");
        return ConfigFactory.parseMap(rootKeys, file.toString()).withFallback(hostSection);
    }

    private Map<String, Object> hostKeys() {
        int port = conf.integer(STORAGE_PORT);
        String address = addresses.listenAddress();
        var octets = address.split("\\.", -1);
        var directories = conf.dataDirectories();
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("name", address);
        keys.put("cluster-name", conf.text(CLUSTER_NAME));
        keys.put("listen-address", address);
        keys.put("port", port);
        keys.put("cql-port", conf.integer(THRIFT_PORT));
        keys.put("admin.address", address);
        keys.put(
                "seeds",
                addresses.seeds().stream().map(seed -> seed + ":" + port).toList());
        keys.put("datacenter", octets[1]);
        keys.put("rack", octets[2]);
        keys.put("num-tokens", 1);
        keys.put("allocate-tokens-for-local-replication-factor", 0);
        keys.put("auto-bootstrap", conf.flag(AUTO_BOOTSTRAP));
        keys.put("partitioner", conf.text(PARTITIONER));
        keys.put("profile", "0.6");
        keys.put("stream-throughput-outbound", 0);
        keys.put("data-directory", directories.get(0));
        keys.put("more-data-directories", directories.subList(1, directories.size()));
        keys.put("commitlog-directory", conf.text(COMMIT_LOG));
        if (conf.isSet(INITIAL_TOKEN)) {
            keys.put("initial-tokens", Map.of(HostConfig.quoted(address + "-1"), List.of(conf.text(INITIAL_TOKEN))));
        }
        for (var keyspace : conf.keyspaces()) {
            var replication = Map.of(
                    "class",
                    keyspace.strategy().text(),
                    "replication_factor",
                    keyspace.replicationFactor().text());
            keys.put("keyspaces." + keyspace.name(), Map.of("replication", replication, "tables", List.of()));
        }
        return keys;
    }

    private List<StorageConf.ColumnFamily> families() {
        return conf.keyspaces().stream()
                .flatMap(keyspace -> keyspace.families().stream())
                .toList();
    }

    private HostSettings.RingSettings configureRing(HostSettings.RingSettings ring) {
        var schema = new ArrayList<TableMetadata>();
        for (var family : families()) {
            var options = family.table().options();
            schema.add(family.table()
                    .withOptions(options.withGcGrace(Duration.ofSeconds(conf.integer(GC_GRACE)))
                            .withColumnIndexSize(Math.max(1, conf.integer(COLUMN_INDEX) * KIB))
                            .withCompression(Compression.NONE, options.chunkLength())));
        }
        return new HostSettings.RingSettings(ring.cluster(), ring.partitioner(), ring.keyspaces(), schema);
    }

    private EngineSettings configureEngine(EngineSettings engine) {
        var memtables = new MemtableLimits(
                scaledByMebi(MEMTABLE_THROUGHPUT),
                scaledByMebi(MEMTABLE_OPERATIONS),
                Duration.ofMinutes(conf.integer(MEMTABLE_AGE)));
        var fractions = new TreeMap<TableId, ResourceLimits.CacheFractions>();
        families().forEach(family -> fractions.put(family.table().id(), family.cacheFractions()));
        return engine.withSync(conf.sync())
                .withMemtables(memtables)
                .withMemory(memtableMemory())
                .withCleanupThreshold(CLEANUP_THRESHOLD)
                .withCommitLog(engine.commitLog().withSegmentSize(conf.segmentSize()))
                .withStreamEntireSSTables(false)
                .withPurgesAfterRepair(false)
                .withSalvagesCorruptTables(false)
                .withLimits(new ResourceLimits(
                        conf.integer(CONCURRENT_READS),
                        conf.integer(CONCURRENT_WRITES),
                        conf.integer(SLICED_BUFFER) * KIB,
                        (int) scaledByMebi(FLUSH_DATA_BUFFER),
                        (int) scaledByMebi(FLUSH_INDEX_BUFFER),
                        scaledByMebi(ROW_WARNING),
                        fractions));
    }

    /**
     * Returns the total memory for memtables in bytes, and adds a warning if the heap is too small. Cassandra 0.6 limits
     * each memtable but not their total, so every column family gets room for two: one that is filling and one that is
     * being flushed. The total is capped at half of the heap, so the host flushes early where 0.6 would run out of memory.
     */
    private long memtableMemory() {
        long neededMib = 2L * Math.max(1, families().size()) * conf.integer(MEMTABLE_THROUGHPUT);
        long availableMib = Runtime.getRuntime().maxMemory() / 2 / MIB;
        if (neededMib > availableMib) {
            problems.warning(
                    conf.place(MEMTABLE_THROUGHPUT),
                    "memtables may be flushed before they reach MemtableThroughputInMB, because they need " + neededMib
                            + " MB and half of the heap is " + availableMib + " MB",
                    "lower the value, or raise the heap with RINGSIM_JAVA_OPTS=-Xmx" + 2 * neededMib + "m or more");
        }
        return Math.min(neededMib, availableMib) * MIB;
    }

    /**
     * Returns the value of an element multiplied by 2^20, and at least 1. Cassandra 0.6 uses this factor both for megabytes
     * and for "millions" of operations.
     */
    private long scaledByMebi(StorageConfElement element) {
        return Math.max(1, (long) (conf.decimal(element) * MIB));
    }

    private CoordinatorSettings configureRequests(CoordinatorSettings requests) {
        return requests.withTimeout(Duration.ofMillis(conf.integer(RPC_TIMEOUT)))
                .withAcknowledgements(AcknowledgementRule.LEVEL_OF_ALL_TARGETS)
                .withRouting(Profile.V0_6.requests().routing())
                .withHints(HintSettings.defaults()
                        .withoutRejections()
                        .withWindow(conf.flag(HINTED_HANDOFF) ? HintSettings.NO_WINDOW : Duration.ZERO))
                .withReadRepair(conf.flag(CONSISTENCY_CHECKS) ? ReadRepair.ALWAYS : ReadRepair.NONE);
    }
}
