package io.ringsim.server;

import com.typesafe.config.ConfigFactory;
import io.ringsim.coordinator.AcknowledgementRule;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.coordinator.ReadRepair;
import io.ringsim.cql.server.CqlAccessSettings;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions.Compression;
import io.ringsim.host.HostSettings;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.config.OpenPorts;
import io.ringsim.input.BadInput;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.nodetool.NodeConfig;
import io.ringsim.nodetool.StorageConf;
import io.ringsim.operation.OperationSettings;
import io.ringsim.runtime.RealWorld;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.table.MemtableLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts a Cassandra 0.6 {@code storage-conf.xml} into the configuration of a host with one node. The host is named
 * after its IP address. As in EndPointSnitch, the second octet is the datacenter and the third octet is the rack.
 */
@RealWorld("resolves host names")
public final class StorageConfHost {
    private static final int MIB = 1 << 20;
    private static final int LARGEST_SEGMENT_MIB = 1024;
    private static final String ALLOW_ALL = "AllowAllAuthenticator";

    /** The elements that are validated but ignored, each with the reason. */
    private static final Map<String, String> WITHOUT_EFFECT = withoutEffect();

    private final Path file;
    private final NodeConfig parsed;

    private StorageConfHost(Path file, NodeConfig parsed) {
        this.file = file;
        this.parsed = parsed;
    }

    /**
     * Reads the file and returns the host configuration.
     *
     * @throws BadInput with all errors in the file
     */
    public static HostConfig read(Path file) {
        var problems = new Problems();
        var parsed = StorageConf.read(source(file), problems);
        var warnings = new ArrayList<>(problems.warnings());
        WITHOUT_EFFECT.forEach((element, reason) -> {
            if (parsed.elements().containsKey(element)) {
                warnings.add(new Problem(file.toString(), 0, 1, 0, true, element + " has no effect", reason, ""));
            }
        });
        var host = new StorageConfHost(file, parsed).config();
        OpenPorts.warning(file, host.settings(), host.akka()).ifPresent(warnings::add);
        return new HostConfig(host.name(), host.settings(), host.admin(), host.akka(), warnings);
    }

    private static Source source(Path file) {
        try {
            return Source.of(file.toString(), Source.text(file, Source.MAX_SETTINGS_BYTES));
        } catch (IOException unreadable) {
            throw BadInput.in(file.toString(), "cannot be read", "specify the path of a storage-conf.xml");
        }
    }

    private static Map<String, String> withoutEffect() {
        var all = new LinkedHashMap<String, String>();
        all.put("IndexInterval", "SSTables use a newer format with its own index interval");
        all.put("SavedCachesDirectory", "caches start empty");
        all.put("CommitLogDirectory", "the commit log is in the node's directory");

        all.put("ThriftFramedTransport", "ThriftPort serves CQL, not Thrift");
        all.put("DiskAccessMode", "the disk access mode is not configurable");
        all.put("RowWarningThresholdInMB", "large rows are compacted like all other rows");
        all.put("SlicedBufferSizeInKB", "buffers are sized to the data being read");
        all.put("FlushDataBufferSizeInMB", "the SSTable format determines the buffer sizes");
        all.put("FlushIndexBufferSizeInMB", "the SSTable format determines the buffer sizes");
        all.put("BinaryMemtableThroughputInMB", "there are no binary memtables");
        all.put("ConcurrentReads", "reads share the threads of the process");
        all.put("ConcurrentWrites", "writes share the threads of the process");
        all.put("SnapshotBeforeCompaction", "no snapshots are taken; copy the directory of a stopped host");
        all.put("JobTrackerHost", "there are no Hadoop jobs");
        all.put("JobJarFileLocation", "there are no Hadoop jobs");
        return all;
    }

    private HostConfig config() {
        var admission = admission();
        var address = address(element("ListenAddress").orElse(""));
        var port = element("StoragePort").orElse("7000");
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("name", address);
        keys.put("listen-address", address);
        keys.put("port", port);
        keys.put("admin.address", address);
        keys.put(
                "seeds",
                parsed.seeds().stream().map(seed -> address(seed) + ":" + port).toList());
        keys.put("datacenter", octet(address, 1));
        keys.put("rack", octet(address, 2));
        keys.put("num-tokens", 1);
        keys.put("auto-bootstrap", element("AutoBootstrap").orElse("false"));
        keys.put("partitioner", parsed.partitioner());
        keys.put("profile", "0.6");
        keys.put("stream-throughput-outbound", 0);
        element("ThriftPort").ifPresent(clients -> keys.put("cql-port", clients));
        element("ClusterName").ifPresent(name -> keys.put("cluster-name", name));
        element("DataFileDirectory").ifPresent(directory -> keys.put("data-directory", directory));
        element("CommitLogSync").ifPresent(sync -> keys.put("commitlog-sync", syncMode(sync)));
        element("CommitLogSyncPeriodInMS").ifPresent(ms -> keys.put("commitlog-sync-period", ms + "ms"));
        element("CommitLogSyncBatchWindowInMS")
                .ifPresent(ms ->
                        keys.put("commitlog-sync-group-window", Math.round(Double.parseDouble(ms) * 1_000_000) + "ns"));
        if (!parsed.initialTokens().isEmpty()) {
            keys.put("initial-tokens", Map.of(HostConfig.quoted(address + "-1"), parsed.initialTokens()));
        }
        keys.put("keyspaces", keyspaces());
        var config = ConfigFactory.parseMap(keys, file.toString()).atPath("ringsim.host");
        var phi = parsed.phiConvictThreshold();
        if (phi.isPresent()) {
            config = ConfigFactory.parseMap(
                            Map.of("akka.cluster.failure-detector.threshold", phi.getAsDouble()), file.toString())
                    .withFallback(config);
        }
        var host = HostConfig.of(file, config);
        var settings = host.settings();
        settings = settings.clients()
                .map(ports -> new HostSettings.ClientPorts(
                        element("ThriftAddress").map(this::address).orElse(ports.bindAddress()),
                        ports.first(),
                        admission))
                .map(settings::with)
                .orElse(settings);
        return new HostConfig(
                host.name(),
                settings.with(ring(settings.ring()))
                        .with(engine(settings.tuning().engine()))
                        .with(requests(settings.tuning().requests()))
                        .with(settings.tuning()
                                .operations()
                                .withConsistentRangeMovement(false)
                                .with(OperationSettings.LegacyDelays.DEFAULTS)),
                host.admin(),
                host.akka(),
                List.of());
    }

    private CqlAccessSettings admission() {
        var name = element("Authenticator").orElse(ALLOW_ALL);
        var known = name.replace("org.apache.cassandra.auth.", "");
        if (known.equals("SimpleAuthenticator")) {
            var problems = new Problems();
            var admission = new SimpleAuthenticator(file, System.getProperties(), problems).read();
            problems.throwIfAny();
            return admission;
        } else if (!known.equals(ALLOW_ALL)) {
            throw BadInput.in(
                    file.toString(),
                    "the Authenticator " + name + " is not known",
                    "use org.apache.cassandra.auth.AllowAllAuthenticator or SimpleAuthenticator");
        }
        return CqlAccessSettings.OPEN;
    }

    /**
     * Maps Cassandra 0.6's {@code batch} mode to {@code group}, because it fsyncs once for all writes within the
     * window.
     */
    private static String syncMode(String sync) {
        return sync.equals("batch") ? "group" : sync;
    }

    private Map<String, Object> keyspaces() {
        Map<String, Object> all = new LinkedHashMap<>();
        for (var keyspace : parsed.keyspaces()) {
            if (!keyspace.snitch().matches("(.*\\.)?EndPointSnitch")) {
                throw BadInput.in(
                        file.toString(),
                        "the snitch " + keyspace.snitch() + " of keyspace " + keyspace.name() + " is not known",
                        "use org.apache.cassandra.locator.EndPointSnitch");
            }
            all.put(
                    keyspace.name(),
                    Map.of(
                            "replication",
                            Map.of("class", keyspace.strategy(), "replication_factor", keyspace.replicationFactor()),
                            "tables",
                            keyspace.tables()));
        }
        return all;
    }

    private HostSettings.RingSettings ring(HostSettings.RingSettings ring) {
        var grace = element("GCGraceSeconds").map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)));
        var index = element("ColumnIndexSizeInKB").map(kib -> Integer.parseInt(kib) << 10);
        var schema = new ArrayList<TableMetadata>();
        for (var keyspace : parsed.keyspaces()) {
            for (var family : keyspace.families()) {
                var options = family.options();
                schema.add(family.with(options.withGcGrace(grace.orElse(options.gcGrace()))
                        .withColumnIndexSize(index.orElse(options.columnIndexSize()))
                        .withCompression(Compression.NONE, options.chunkLength())));
            }
        }
        return new HostSettings.RingSettings(ring.cluster(), ring.partitioner(), ring.keyspaces(), schema);
    }

    private EngineSettings engine(EngineSettings engine) {
        var defaults = MemtableLimits.defaults();
        var memtables = new MemtableLimits(
                element("MemtableThroughputInMB")
                        .map(mib -> Long.parseLong(mib) * MIB)
                        .orElse(defaults.bytes()),
                element("MemtableOperationsInMillions")
                        .map(millions -> Math.max(1, (long) (Double.parseDouble(millions) * MIB)))
                        .orElse(defaults.operations()),
                element("MemtableFlushAfterMinutes")
                        .map(minutes -> Duration.ofMinutes(Long.parseLong(minutes)))
                        .orElse(defaults.age()));
        int segment = Math.min(
                LARGEST_SEGMENT_MIB,
                element("CommitLogRotationThresholdInMB").map(Integer::parseInt).orElse(128));
        return engine.with(memtables)
                .with(CommitLogSettings.defaults().withSegmentSize(segment * MIB))
                .withEntireSSTables(false);
    }

    private CoordinatorSettings requests(CoordinatorSettings requests) {
        var timeoutMillis = element("RpcTimeoutInMillis").map(Long::parseLong).orElse(2_000L);
        var hints = element("HintedHandoffEnabled")
                        .filter("false"::equalsIgnoreCase)
                        .isPresent()
                ? Duration.ZERO
                : HintSettings.NO_WINDOW;
        boolean isUnchecked = element("DoConsistencyChecksBoolean")
                .filter("false"::equalsIgnoreCase)
                .isPresent();
        return requests.withTimeout(Duration.ofMillis(timeoutMillis))
                .with(AcknowledgementRule.LEVEL_OF_ALL_TARGETS)
                .with(HintSettings.defaults().withWindow(hints))
                .with(isUnchecked ? ReadRepair.NONE : ReadRepair.ALWAYS);
    }

    private Optional<String> element(String name) {
        return Optional.ofNullable(parsed.elements().get(name));
    }

    private String address(String name) {
        try {
            return name.isEmpty()
                    ? InetAddress.getLocalHost().getHostAddress()
                    : InetAddress.getByName(name).getHostAddress();
        } catch (UnknownHostException unknown) {
            throw BadInput.in(
                    file.toString(),
                    "cannot resolve the host '" + name + "'",
                    "use an IP address, for example 10.0.0.1");
        }
    }

    private static String octet(String address, int number) {
        var numbers = address.split("\\.", -1);
        return numbers.length == 4 ? numbers[number] : "0";
    }
}
