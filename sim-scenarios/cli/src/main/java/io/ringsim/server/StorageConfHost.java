package io.ringsim.server;

import static io.ringsim.storageconf.StorageConfElement.AUTHENTICATOR;
import static io.ringsim.storageconf.StorageConfElement.AUTO_BOOTSTRAP;
import static io.ringsim.storageconf.StorageConfElement.BINARY_MEMTABLE_THROUGHPUT;
import static io.ringsim.storageconf.StorageConfElement.CLUSTER_NAME;
import static io.ringsim.storageconf.StorageConfElement.COLUMN_INDEX;
import static io.ringsim.storageconf.StorageConfElement.COMMIT_LOG;
import static io.ringsim.storageconf.StorageConfElement.CONCURRENT_READS;
import static io.ringsim.storageconf.StorageConfElement.CONCURRENT_WRITES;
import static io.ringsim.storageconf.StorageConfElement.CONSISTENCY_CHECKS;
import static io.ringsim.storageconf.StorageConfElement.DISK_ACCESS;
import static io.ringsim.storageconf.StorageConfElement.FLUSH_DATA_BUFFER;
import static io.ringsim.storageconf.StorageConfElement.FLUSH_INDEX_BUFFER;
import static io.ringsim.storageconf.StorageConfElement.GC_GRACE;
import static io.ringsim.storageconf.StorageConfElement.HINTED_HANDOFF;
import static io.ringsim.storageconf.StorageConfElement.INDEX_INTERVAL;
import static io.ringsim.storageconf.StorageConfElement.INITIAL_TOKEN;
import static io.ringsim.storageconf.StorageConfElement.JOB_JAR;
import static io.ringsim.storageconf.StorageConfElement.JOB_TRACKER;
import static io.ringsim.storageconf.StorageConfElement.LISTEN_ADDRESS;
import static io.ringsim.storageconf.StorageConfElement.MEMTABLE_AGE;
import static io.ringsim.storageconf.StorageConfElement.MEMTABLE_OPERATIONS;
import static io.ringsim.storageconf.StorageConfElement.MEMTABLE_THROUGHPUT;
import static io.ringsim.storageconf.StorageConfElement.PARTITIONER;
import static io.ringsim.storageconf.StorageConfElement.PHI;
import static io.ringsim.storageconf.StorageConfElement.ROW_WARNING;
import static io.ringsim.storageconf.StorageConfElement.RPC_TIMEOUT;
import static io.ringsim.storageconf.StorageConfElement.SAVED_CACHES;
import static io.ringsim.storageconf.StorageConfElement.SLICED_BUFFER;
import static io.ringsim.storageconf.StorageConfElement.SNAPSHOT_BEFORE_COMPACTION;
import static io.ringsim.storageconf.StorageConfElement.STORAGE_PORT;
import static io.ringsim.storageconf.StorageConfElement.THRIFT_ADDRESS;
import static io.ringsim.storageconf.StorageConfElement.THRIFT_FRAMED;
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
import io.ringsim.host.HostSettings;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.config.OpenPorts;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Units;
import io.ringsim.operation.OperationSettings;
import io.ringsim.runtime.RealWorld;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.table.MemtableLimits;
import io.ringsim.storage.table.ResourceLimits;
import io.ringsim.storageconf.StorageConf;
import io.ringsim.storageconf.StorageConfElement;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Converts a Cassandra 0.6 {@code storage-conf.xml} into the configuration of a host with one node. The host is named
 * after its IP address. As in EndPointSnitch, the second octet is the datacenter and the third octet is the rack.
 */
@RealWorld("resolves host names")
public final class StorageConfHost {
    private static final int MIB = 1 << 20;

    /** The threads of the blocking dispatcher for flushes, compactions and the commit log, besides those for reads. */
    private static final int OTHER_THREADS = 16;

    private final Path file;
    private final Problems problems = new Problems();
    private final StorageConf conf;
    private final String address;
    private final String clientAddress;
    private final List<String> seeds = new ArrayList<>();
    private final HostConfig host;

    StorageConfHost(Path file, Supplier<Config> defaults) {
        this.file = file;
        this.conf = StorageConf.parse(source(file), problems);
        var listen = resolve(conf.text(LISTEN_ADDRESS), conf.place(LISTEN_ADDRESS));
        this.address = listen.map(InetAddress::getHostAddress).orElse("");
        this.clientAddress = conf.isSet(THRIFT_ADDRESS)
                ? resolve(conf.text(THRIFT_ADDRESS), conf.place(THRIFT_ADDRESS))
                        .map(InetAddress::getHostAddress)
                        .orElse("")
                : address;
        listen.filter(InetAddress::isAnyLocalAddress)
                .ifPresent(any -> problems.error(
                        conf.place(LISTEN_ADDRESS),
                        "other nodes cannot reach 0.0.0.0",
                        "use an address at which they can reach this node"));
        resolveSeeds(listen.filter(InetAddress::isLoopbackAddress).isPresent());
        checkPorts();
        conf.keyspaces().forEach(this::checkKeyspace);
        var admission = conf.text(AUTHENTICATOR).endsWith("SimpleAuthenticator")
                ? new SimpleAuthenticator(file, System.getProperties(), problems).read()
                : CqlAccessSettings.OPEN;
        problems.throwIfAny();
        warnWithoutEffect();
        this.host = configure(admission, defaults);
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
        return host;
    }

    /** Returns the effective value of every element, one per line, followed by the derived settings. */
    public String rendered() {
        var text = new StringBuilder();
        for (var keyspace : conf.keyspaces()) {
            line(
                    text,
                    "Keyspace " + keyspace.name(),
                    simple(keyspace.strategy()) + " ReplicationFactor="
                            + keyspace.replicationFactor().text() + " " + simple(keyspace.snitch()));
            keyspace.families()
                    .forEach(family -> line(text, "  " + family.table().id().table(), family.attributes()));
        }
        line(text, "DataFileDirectories", String.join(", ", conf.dataDirectories()));
        line(text, "Seeds", String.join(", ", seeds));
        for (var element : StorageConfElement.values()) {
            var value = switch (element) {
                case LISTEN_ADDRESS -> address;
                case THRIFT_ADDRESS -> clientAddress;
                case COMMIT_LOG_ROTATION -> Integer.toString(conf.segmentSize() / MIB);
                default -> conf.text(element);
            };
            String defaultMark = conf.isSet(element) ? "" : " (default)";
            line(text, element.xml(), value.isEmpty() ? "(none)" : value + defaultMark);
        }
        var settings = host.settings();
        line(
                text,
                "node",
                settings.nodes().firstKey() + " in datacenter "
                        + settings.location().datacenter() + ", rack "
                        + settings.location().rack());
        line(
                text,
                "memory for memtables",
                Units.formatSize(settings.tuning().engine().memory()));
        line(
                text,
                "ring delay",
                Units.formatDuration(settings.tuning().operations().ringDelay()));
        line(text, "admin server", host.admin().address() + ":" + host.admin().port());
        return text.toString();
    }

    private static void line(StringBuilder text, String name, String value) {
        text.append(String.format("%-30s %s\n", name, value));
    }

    private static String simple(StorageConf.Value className) {
        return className.text().substring(className.text().lastIndexOf('.') + 1);
    }

    private static Source source(Path file) {
        try {
            return Source.of(file.toString(), Source.text(file, Source.MAX_SETTINGS_BYTES));
        } catch (IOException unreadable) {
            throw BadInputException.in(
                    file.toString(),
                    "cannot be read",
                    Source.remedy(file, "specify the path of a storage-conf.xml"),
                    unreadable);
        }
    }

    /** Returns the IPv4 address of a name, or of this machine if the name is empty. Reports an error if there is none. */
    private Optional<InetAddress> resolve(String name, SourceSpan place) {
        try {
            var addresses =
                    name.isEmpty() ? List.of(InetAddress.getLocalHost()) : List.of(InetAddress.getAllByName(name));
            var first =
                    addresses.stream().filter(Inet4Address.class::isInstance).findFirst();
            if (first.isEmpty()) {
                problems.error(
                        place,
                        "'" + addresses.get(0).getHostAddress()
                                + "' is not an IPv4 address, which EndPointSnitch needs",
                        "use an address such as 10.0.0.1");
            }
            return first;
        } catch (UnknownHostException unknown) {
            problems.error(
                    place,
                    name.isEmpty()
                            ? "cannot resolve the name of this machine"
                            : "cannot resolve the host '" + name + "'",
                    name.isEmpty() ? "add <ListenAddress>" : "use an IP address, for example 10.0.0.1");
            return Optional.empty();
        }
    }

    private void resolveSeeds(boolean listensOnLoopback) {
        var remote = new ArrayList<String>();
        for (var seed : conf.seeds()) {
            resolve(seed.text(), seed.place()).ifPresent(seedAddress -> {
                if (!seeds.contains(seedAddress.getHostAddress())) {
                    seeds.add(seedAddress.getHostAddress());
                }
                if (!seedAddress.isLoopbackAddress()) {
                    remote.add(seed.text());
                }
            });
        }
        if (listensOnLoopback && !remote.isEmpty()) {
            problems.warning(
                    conf.place(LISTEN_ADDRESS),
                    "ListenAddress resolves to the loopback address " + address + ", which the remote seeds ("
                            + String.join(", ", remote) + ") cannot reach",
                    "set it to the address of this machine in their network");
        }
    }

    private void checkPorts() {
        if (conf.integer(THRIFT_PORT) == conf.integer(STORAGE_PORT)
                && (clientAddress.equals(address) || clientAddress.equals("0.0.0.0"))) {
            problems.error(
                    conf.place(conf.isSet(THRIFT_PORT) ? THRIFT_PORT : STORAGE_PORT),
                    "ThriftPort and StoragePort are the same",
                    "use different ports");
        }
    }

    /** Rejects the classes of Cassandra 0.6 that read the topology from further files. */
    private void checkKeyspace(StorageConf.Keyspace keyspace) {
        if (simple(keyspace.strategy()).startsWith("DatacenterShard")) {
            problems.error(
                    keyspace.strategy().place(),
                    "the strategy " + keyspace.strategy().text()
                            + " needs datacenters.properties, which is not supported",
                    "use org.apache.cassandra.locator.RackAwareStrategy, or ringsim node --config with replicas per datacenter");
        }
        if (!List.of("", "EndPointSnitch").contains(simple(keyspace.snitch()))) {
            problems.error(
                    keyspace.snitch().place(),
                    "the snitch " + keyspace.snitch().text() + " needs a topology file, which is not supported",
                    "use org.apache.cassandra.locator.EndPointSnitch");
        }
    }

    private void warnWithoutEffect() {
        warnUnless(INDEX_INTERVAL, "128", "the index summary always has every 128th key");
        warnUnless(SAVED_CACHES, "", "caches are not saved, and start empty");
        warnUnless(THRIFT_FRAMED, "false", "ThriftPort serves CQL, not Thrift");
        warnUnless(DISK_ACCESS, "auto|mmap", "SSTables are always memory-mapped");
        warnUnless(BINARY_MEMTABLE_THROUGHPUT, "", "there is no bulk loading through binary memtables");
        warnUnless(
                SNAPSHOT_BEFORE_COMPACTION, "false", "no snapshots are taken; copy the directories of a stopped host");
        warnUnless(JOB_TRACKER, "", "there are no Hadoop jobs");
        warnUnless(JOB_JAR, "", "there are no Hadoop jobs");
    }

    /** Warns about an element unless its value matches the pattern, which describes what the host does anyway. */
    private void warnUnless(StorageConfElement element, String actual, String reason) {
        if (conf.isSet(element) && !conf.text(element).matches("(?i)" + actual)) {
            problems.warning(conf.place(element), element.xml() + " has no effect", reason);
        }
    }

    private HostConfig configure(CqlAccessSettings admission, Supplier<Config> defaults) {
        var base = HostConfig.of(
                file,
                ConfigFactory.parseMap(
                                Map.of(
                                        HostConfig.STORAGE_CONF,
                                        file.toString(),
                                        "akka.cluster.failure-detector.threshold",
                                        conf.decimal(PHI),
                                        "ringsim.blocking-io-dispatcher.thread-pool-executor.fixed-pool-size",
                                        OTHER_THREADS + Math.min(conf.integer(CONCURRENT_READS), 1024)),
                                file.toString())
                        .withFallback(ConfigFactory.parseMap(hostKeys(), file.toString())
                                .atPath("ringsim.host")),
                defaults);
        var tuning = base.settings().tuning();
        var settings = base.settings()
                .with(new ClientPorts(clientAddress, conf.integer(THRIFT_PORT), admission))
                .with(ring(base.settings().ring()))
                .with(engine(tuning.engine()))
                .with(requests(tuning.requests()))
                .with(tuning.operations()
                        .withConsistentRangeMovement(false)
                        .with(OperationSettings.LegacyDelays.DEFAULTS));
        OpenPorts.warning(file, settings).ifPresent(problems::add);
        return new HostConfig(base.name(), settings, base.admin(), base.akka(), problems.warnings());
    }

    private Map<String, Object> hostKeys() {
        int port = conf.integer(STORAGE_PORT);
        var octets = address.split("\\.", -1);
        var directories = conf.dataDirectories();
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("name", address);
        keys.put("cluster-name", conf.text(CLUSTER_NAME));
        keys.put("listen-address", address);
        keys.put("port", port);
        keys.put("cql-port", conf.integer(THRIFT_PORT));
        keys.put("admin.address", address);
        keys.put("seeds", seeds.stream().map(seed -> seed + ":" + port).toList());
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
            keys.put(
                    "keyspaces." + keyspace.name(),
                    Map.of(
                            "replication",
                                    Map.of(
                                            "class",
                                            keyspace.strategy().text(),
                                            "replication_factor",
                                            keyspace.replicationFactor().text()),
                            "tables", List.of()));
        }
        return keys;
    }

    private List<StorageConf.ColumnFamily> families() {
        return conf.keyspaces().stream()
                .flatMap(keyspace -> keyspace.families().stream())
                .toList();
    }

    private HostSettings.RingSettings ring(HostSettings.RingSettings ring) {
        var schema = new ArrayList<TableMetadata>();
        for (var family : families()) {
            var options = family.table().options();
            schema.add(family.table()
                    .with(options.withGcGrace(Duration.ofSeconds(conf.integer(GC_GRACE)))
                            .withColumnIndexSize(Math.max(1, conf.integer(COLUMN_INDEX) << 10))
                            .withCompression(Compression.NONE, options.chunkLength())));
        }
        return new HostSettings.RingSettings(ring.cluster(), ring.partitioner(), ring.keyspaces(), schema);
    }

    private EngineSettings engine(EngineSettings engine) {
        var memtables = new MemtableLimits(
                mebi(MEMTABLE_THROUGHPUT), mebi(MEMTABLE_OPERATIONS), Duration.ofMinutes(conf.integer(MEMTABLE_AGE)));
        var fractions = new TreeMap<TableId, ResourceLimits.CacheFractions>();
        families().forEach(family -> fractions.put(family.table().id(), family.cacheFractions()));
        return engine.withSync(conf.sync())
                .withMemtables(memtables)
                .withMemory(memtableMemory())
                .withCleanupThreshold(0.5)
                .withCommitLog(engine.commitLog().withSegmentSize(conf.segmentSize()))
                .withStreamEntireSSTables(false)
                .withLimits(new ResourceLimits(
                        conf.integer(CONCURRENT_READS),
                        conf.integer(CONCURRENT_WRITES),
                        conf.integer(SLICED_BUFFER) << 10,
                        (int) mebi(FLUSH_DATA_BUFFER),
                        (int) mebi(FLUSH_INDEX_BUFFER),
                        mebi(ROW_WARNING),
                        fractions));
    }

    /**
     * Cassandra 0.6 limits only each memtable, so every column family gets room for one that fills and one that is being
     * flushed. Where 0.6 would run out of memory, the host flushes earlier.
     */
    private long memtableMemory() {
        long wanted = 2L * Math.max(1, families().size()) * conf.integer(MEMTABLE_THROUGHPUT);
        long available = Runtime.getRuntime().maxMemory() / 2 / MIB;
        if (wanted > available) {
            problems.warning(
                    conf.place(MEMTABLE_THROUGHPUT),
                    "memtables may be flushed before they reach MemtableThroughputInMB, because they need " + wanted
                            + " MB and half of the heap is " + available + " MB",
                    "lower the value, or raise the heap with RINGSIM_JAVA_OPTS=-Xmx" + 2 * wanted + "m or more");
        }
        return Math.min(wanted, available) * MIB;
    }

    /** Returns the value times 2^20, which is also the meaning of "millions" in Cassandra 0.6, and at least 1. */
    private long mebi(StorageConfElement element) {
        return Math.max(1, (long) (conf.decimal(element) * MIB));
    }

    private CoordinatorSettings requests(CoordinatorSettings requests) {
        return requests.withTimeout(Duration.ofMillis(conf.integer(RPC_TIMEOUT)))
                .withAcknowledgements(AcknowledgementRule.LEVEL_OF_ALL_TARGETS)
                .withRouting(Profile.V0_6.requests().routing())
                .withHints(HintSettings.defaults()
                        .withoutRejections()
                        .withWindow(conf.flag(HINTED_HANDOFF) ? HintSettings.NO_WINDOW : Duration.ZERO))
                .withReadRepair(conf.flag(CONSISTENCY_CHECKS) ? ReadRepair.ALWAYS : ReadRepair.NONE);
    }
}
