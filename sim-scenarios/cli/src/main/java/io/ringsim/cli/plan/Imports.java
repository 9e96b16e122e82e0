package io.ringsim.cli.plan;

import io.ringsim.host.Profile;
import io.ringsim.input.BadInput;
import io.ringsim.nodetool.ImportedRing;
import io.ringsim.nodetool.NodeConfig;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.file.ImportReader;
import io.ringsim.scenario.file.Replications;
import io.ringsim.sim.RingSettings;
import io.ringsim.storage.sized.SizedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds scenarios from imported rings and node configurations. */
final class Imports {
    private static final String DATACENTER = "dc1";
    private static final String TABLE = "data";
    private static final long DEFAULT_KEYSPACE_BYTES = 1L << 30;

    private Imports() {}

    /**
     * Returns a scenario that reproduces the imported ring. The reported loads become the data sizes of the keyspaces.
     */
    static Scenario scenario(String name, Profile profile, ImportedRing imported, List<Keyspace> keyspaces) {
        Map<NodeId, Long> loads = ImportReader.loads(imported);
        var specs = new ArrayList<KeyspaceSpec>();
        for (Keyspace keyspace : keyspaces) {
            specs.add(new KeyspaceSpec(
                    keyspace.name(),
                    Replications.written(keyspace.replication(), imported.datacenters()),
                    List.of(table(loads, keyspaces.size()))));
        }
        return new Scenario(
                name,
                "",
                profile,
                RingSettings.of(profile).membership(),
                Scenario.DEFAULT_SEED,
                ImportReader.ring(imported),
                specs,
                Model.defaults(profile).withRoomFor(maxLoad(loads)),
                List.of(),
                ImportReader.initialSteps(imported),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Limits.DEFAULTS,
                List.of(),
                List.of());
    }

    private static long maxLoad(Map<NodeId, Long> loads) {
        return loads.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /**
     * Returns a table that holds an equal share of each node's load per keyspace. A node with an unknown load gets the
     * mean of the other nodes.
     */
    private static KeyspaceSpec.Table table(Map<NodeId, Long> loads, int keyspaces) {
        var known = new TreeMap<NodeId, Long>();
        loads.forEach((node, bytes) -> known.put(node, bytes / keyspaces));
        long others = Math.round(
                known.values().stream().mapToLong(Long::longValue).average().orElse(0));
        return new KeyspaceSpec.Table(TABLE, others, known, SizedTable.likelySSTables(maxLoad(known)));
    }

    /** Returns a scenario with {@code count} identically configured nodes. The first has the initial tokens, if there are any. */
    static Scenario scenario(
            String name, Profile profile, NodeConfig config, Partitioner partitioner, List<Token> initial, int count) {
        int numTokens = config.numTokens()
                .orElse(!initial.isEmpty() ? initial.size() : profile == Profile.V2_1 ? 1 : profile.numTokens());
        var nodes = new ArrayList<RingSpec.Node>();
        for (int i = 1; i <= count; i++) {
            var tokens = i == 1 ? initial : List.<Token>of();
            nodes.add(new RingSpec.Node(
                    new NodeId("n" + i),
                    new Location(DATACENTER, "rack1"),
                    tokens.isEmpty() ? numTokens : tokens.size(),
                    tokens));
        }
        var ring = new RingSpec(
                partitioner, List.of(new RingSpec.Datacenter(DATACENTER, List.of("rack1"), numTokens, nodes)));
        var keyspaces = new ArrayList<KeyspaceSpec>();
        for (NodeConfig.KeyspaceConfig keyspace : config.keyspaces()) {
            keyspaces.add(keyspace(keyspace, count));
        }
        return new Scenario(
                name,
                config.clusterName().isEmpty() ? "" : "Cluster " + config.clusterName() + ".",
                profile,
                RingSettings.of(profile).membership(),
                Scenario.DEFAULT_SEED,
                ring,
                keyspaces,
                model(config, Model.defaults(profile)),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Limits.DEFAULTS,
                List.of(),
                List.of());
    }

    private static KeyspaceSpec keyspace(NodeConfig.KeyspaceConfig keyspace, int nodes) {
        var options = new TreeMap<String, String>();
        options.put(Replications.FACTOR, keyspace.replicationFactor());
        if (Integer.parseInt(keyspace.replicationFactor()) > nodes) {
            throw BadInput.in(
                    "--nodes",
                    keyspace.name() + " has " + keyspace.replicationFactor() + " replicas, more than the " + nodes
                            + " nodes",
                    "use --nodes " + keyspace.replicationFactor());
        }
        try {
            return new KeyspaceSpec(
                    keyspace.name(),
                    Replications.checked(keyspace.strategy(), options, List.of(DATACENTER)),
                    tables(keyspace.tables()));
        } catch (IllegalArgumentException invalid) {
            throw BadInput.in("keyspace " + keyspace.name(), String.valueOf(invalid.getMessage()), "");
        }
    }

    private static List<KeyspaceSpec.Table> tables(List<String> names) {
        var all = names.isEmpty() ? List.of(TABLE) : names;
        long bytes = DEFAULT_KEYSPACE_BYTES / all.size();
        return all.stream()
                .map(name -> new KeyspaceSpec.Table(name, bytes, new TreeMap<>(), SizedTable.likelySSTables(bytes)))
                .toList();
    }

    private static Model model(NodeConfig config, Model model) {
        var streaming = model.streaming();
        var storage = model.storage();
        var writes = config.writePath();
        return new Model(
                new Model.Streaming(
                        rate(config.streamThroughput(), streaming.throughput()),
                        rate(config.interDcStreamThroughput(), streaming.interDcThroughput()),
                        streaming.entire(),
                        config.maxStreamingRetries().orElse(streaming.retries()),
                        streaming.resumesRetries(),
                        config.streamingConnectionsPerHost().orElse(streaming.connectionsPerHost()),
                        config.streamingSocketTimeout()
                                .filter(timeout -> !timeout.isZero())
                                .orElse(streaming.socketTimeout())),
                model.ringDelay(),
                model.gossipInterval(),
                config.phiConvictThreshold().orElse(model.phiConvictThreshold()),
                model.consistentRangeMovement(),
                writes.hintWindow().orElse(model.hintWindow()),
                writes.readRepairChance().orElse(model.readRepairChance()),
                writes.commitLogSync().orElse(model.commitLogSync()),
                model.network(),
                model.disk(),
                model.costs(),
                rate(writes.compactionThroughput(), model.compactionThroughput()),
                new Model.Storage(
                        writes.memtable().orElse(storage.memtable()),
                        writes.commitLogSegment().orElse(storage.segment()),
                        storage.compaction(),
                        writes.gcGrace().orElse(storage.gcGrace()),
                        storage.appendDelay()),
                model.plugins());
    }

    private static Rate rate(java.util.OptionalLong given, Rate fallback) {
        return given.isPresent() ? new Rate(given.getAsLong()) : fallback;
    }
}
