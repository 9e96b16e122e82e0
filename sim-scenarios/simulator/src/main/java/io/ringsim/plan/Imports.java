package io.ringsim.plan;

import io.ringsim.file.ImportReader;
import io.ringsim.file.Replications;
import io.ringsim.host.setting.Profile;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.host.setting.Tuning;
import io.ringsim.input.BadInputException;
import io.ringsim.nodetool.ClusterTable;
import io.ringsim.nodetool.DiskSpace;
import io.ringsim.nodetool.ImportedRing;
import io.ringsim.nodetool.NodeConfig;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.sized.Compaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Builds scenarios from imported rings and node configurations. */
public final class Imports {
    private static final String DATACENTER = "dc1";
    private static final String DEFAULT_TABLE = "data";
    private static final long DEFAULT_KEYSPACE_BYTES = 1L << 30;

    private Imports() {}

    /** Returns the settings that a cassandra.yaml can have, each with the check of its value. */
    public static Map<String, Consumer<String>> settingChecks() {
        var checks = new LinkedHashMap<String, Consumer<String>>();
        SettingTable.ofRealNodes()
                .forEach(setting ->
                        checks.put(setting.name(), text -> setting.read(text, Tuning.defaults(), Profile.RINGSIM)));
        return checks;
    }

    /**
     * Returns a scenario that reproduces the imported ring. The reported loads become the data sizes of the keyspaces.
     */
    public static Scenario scenario(String name, LoadedRing loadedRing) {
        ImportedRing imported = loadedRing.imported().orElseThrow();
        Profile profile = loadedRing.profile();
        var tables = new ImportedTables(loadedRing.tables());
        List<KeyspaceSpec> specs = Stream.concat(loadedRing.keyspaces().stream(), loadedRing.systemKeyspaces().stream())
                .map(keyspace -> new KeyspaceSpec(
                        keyspace.name(),
                        Replications.toSpec(keyspace.replication(), imported.datacenters()),
                        tables.tablesOf(keyspace.name())))
                .toList();
        return scenario(
                        name,
                        /* description= */ "",
                        profile,
                        ImportReader.toRingSpec(imported),
                        specs,
                        loadedRing.model())
                .withTimeline(ImportReader.initialSteps(imported));
    }

    /**
     * Returns the model of an imported cluster. A member's capacity is its data plus the free space that df shows, because
     * other files occupy the rest of its disk. A new node gets the smallest disk, if all are known.
     */
    static Model model(LoadedRing loadedRing) {
        var keyspaceNames = loadedRing.keyspaces().stream().map(Keyspace::name).toList();
        Model model = loadedRing
                .config()
                .map(config -> model(config, loadedRing.profile(), keyspaceNames))
                .orElseGet(() -> Model.defaults(loadedRing.profile()));

        List<ClusterTable> tables = loadedRing.tables();
        var capacities = new TreeMap<NodeId, Long>();
        loadedRing.disks().forEach((node, disk) -> {
            if (loadedRing.view().ring().isMember(node)) {
                long usedBytes =
                        tables.stream().mapToLong(table -> table.spaceOn(node)).sum();
                capacities.put(node, Math.max(1, disk.free() + usedBytes));
            }
        });
        boolean hasAllDisks =
                capacities.size() == loadedRing.view().ring().nodes().size();
        long smallestCapacity = loadedRing.disks().values().stream()
                .filter(any -> hasAllDisks)
                .mapToLong(DiskSpace::capacity)
                .min()
                .orElse(Model.Disk.UNKNOWN);
        return model.withDisk(new Model.Disk(model.disk().read(), model.disk().write(), smallestCapacity, capacities));
    }

    /** Returns a warning for each imported setting that the model replaces with a default. */
    static List<String> unmodelledWarnings(LoadedRing loadedRing) {
        var warnings = new ArrayList<String>();
        loadedRing.tables().stream()
                .map(ClusterTable::compaction)
                .distinct()
                .filter(name -> !name.isEmpty() && Compaction.fromName(name).isEmpty())
                .forEach(name -> warnings.add(name + " is not modelled, so its tables are treated as size-tiered."));
        if (loadedRing.config().isEmpty()) {
            return warnings;
        }

        NodeConfig config = loadedRing.config().get();
        String allocationKeyspace = config.topology().allocationKeyspace();
        boolean isKeyspaceKnown =
                loadedRing.keyspaces().stream().map(Keyspace::name).anyMatch(allocationKeyspace::equals);
        if (!allocationKeyspace.isEmpty() && !isKeyspaceKnown) {
            warnings.add("allocate_tokens_for_keyspace has no effect, because keyspace " + allocationKeyspace
                    + " is unknown. Add --keyspace " + ShellWord.quote(allocationKeyspace) + ".");
        }
        warnings.addAll(noEffectWarnings(config, loadedRing.profile()));
        return warnings;
    }

    /**
     * Returns a scenario with {@code nodeCount} identically configured nodes. The first node gets the initial tokens, if
     * there are any.
     */
    public static Scenario scenario(
            String name,
            Profile profile,
            NodeConfig config,
            Partitioner partitioner,
            List<Token> initialTokens,
            int nodeCount) {
        int defaultNumTokens = profile == Profile.V2_1 || profile == Profile.V3_11 ? 1 : profile.numTokens();
        int numTokens = config.numTokens().orElse(initialTokens.isEmpty() ? defaultNumTokens : initialTokens.size());
        var nodes = new ArrayList<RingSpec.Node>();
        for (int i = 1; i <= nodeCount; i++) {
            var tokens = i == 1 ? initialTokens : List.<Token>of();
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
            keyspaces.add(keyspace(keyspace));
        }
        var description = config.clusterName().isEmpty() ? "" : "Cluster " + config.clusterName() + ".";
        return scenario(name, description, profile, ring, keyspaces, model(config, profile, List.of()));
    }

    private static Scenario scenario(
            String name,
            String description,
            Profile profile,
            RingSpec ring,
            List<KeyspaceSpec> keyspaces,
            Model model) {
        // An imported scenario has only a ring, keyspaces and a model. All other sections are empty.
        return new Scenario(
                name,
                description,
                /* tags= */ List.of(),
                profile,
                RingSettings.of(profile).membership(),
                Scenario.DEFAULT_SEED,
                ring,
                keyspaces,
                model,
                /* workloads= */ List.of(),
                /* timeline= */ List.of(),
                /* operations= */ Optional.empty(),
                /* faults= */ Optional.empty(),
                /* expect= */ List.of(),
                Limits.DEFAULTS,
                /* invariants= */ List.of(),
                /* metrics= */ List.of(),
                /* drawn= */ List.of(),
                /* dense= */ 0,
                /* alternatives= */ List.of());
    }

    private static KeyspaceSpec keyspace(NodeConfig.KeyspaceConfig keyspace) {
        var options = new TreeMap<String, String>();
        options.put(Replications.FACTOR, keyspace.replicationFactor());
        try {
            return new KeyspaceSpec(
                    keyspace.name(),
                    Replications.validate(keyspace.strategy(), options, List.of(DATACENTER)),
                    tables(keyspace.tables()));
        } catch (IllegalArgumentException invalid) {
            throw BadInputException.in(
                    "keyspace " + keyspace.name(), String.valueOf(invalid.getMessage()), "", invalid);
        }
    }

    private static List<KeyspaceSpec.Table> tables(List<String> names) {
        var tableNames = names.isEmpty() ? List.of(DEFAULT_TABLE) : names;
        long bytes = DEFAULT_KEYSPACE_BYTES / tableNames.size();
        return tableNames.stream()
                .map(name -> new KeyspaceSpec.Table(name, bytes, new TreeMap<>()))
                .toList();
    }

    private static Model model(NodeConfig config, Profile profile, List<String> keyspaceNames) {
        var model = Model.defaults(profile);
        var topology = config.topology();
        var allocationKeyspace = Optional.of(topology.allocationKeyspace()).filter(keyspaceNames::contains);
        boolean setsAllocator = config.hasRandomTokens()
                || allocationKeyspace.isPresent()
                || topology.allocationFactor().isPresent();
        var allocationFactor = allocationKeyspace.isPresent() ? OptionalInt.empty() : topology.allocationFactor();
        return new Model(
                readTuning(config, profile, reportedSeparately -> {}),
                model.gossipInterval(),
                config.phiConvictThreshold().orElse(model.phiConvictThreshold()),
                model.network(),
                model.disk(),
                model.costs(),
                config.gcGrace().orElse(model.gcGrace()),
                setsAllocator
                        ? model.plugins().withAllocationFor(allocationFactor, allocationKeyspace)
                        : model.plugins(),
                model.overrides(),
                model.scheduling(),
                model.shortcuts(),
                model.statedKeys());
    }

    /** Returns a warning for each setting of the file that the profile cannot use. */
    public static List<String> noEffectWarnings(NodeConfig config, Profile profile) {
        var warnings = new ArrayList<String>();
        readTuning(config, profile, warnings::add);
        return warnings;
    }

    /** Applies the file's settings to the profile's defaults, and reports each setting that has no effect. */
    private static Tuning readTuning(NodeConfig config, Profile profile, Consumer<String> warnings) {
        var defaults = RingSettings.of(profile).tuning();
        var tuning = config.commitLogSync()
                .map(mode -> SettingTable.COMMITLOG_SYNC.with(defaults, mode))
                .orElse(defaults);
        for (var setting : SettingTable.all()) {
            var text = config.setting(setting.name(), profile.bytesPerMegabit());
            try {
                tuning = text.isEmpty() ? tuning : setting.read(text.get(), tuning, profile);
            } catch (Setting.NoEffect noEffect) {
                warnings.accept(noEffect.description(setting.name()) + ".");
            }
        }
        return tuning;
    }
}
