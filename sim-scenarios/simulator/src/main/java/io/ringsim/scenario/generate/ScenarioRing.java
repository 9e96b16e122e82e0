package io.ringsim.scenario.generate;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.gossip.simulated.ClusterSettings;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.network.simulated.LinkQuality;
import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.CustomStrategy;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Hosting;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.NodeState;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.HostLayout;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.RingSettings;
import io.ringsim.setup.TokenAllocation;
import io.ringsim.storage.sized.InitialFiles;
import io.ringsim.storage.sized.StorageSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * The ring definition for a scenario and a seed. Missing tokens are generated, and the model is translated into
 * subsystem settings.
 *
 * @param joiners the tokens of every node that will bootstrap. Cassandra's allocator runs when the node joins, so its
 *     tokens are a prediction, which assumes that the steps succeed in the order of the file
 * @param isBalanced whether the initial members have evenly spaced tokens, because they are too many for Cassandra's allocator
 */
public record ScenarioRing(
        RingDesign design, RingSettings settings, SortedMap<NodeId, List<Token>> joiners, boolean isBalanced) {
    private record Tokens(
            Scenario scenario,
            long seed,
            List<RingDesign.Member> members,
            SortedMap<NodeId, List<Token>> joiners,
            boolean isBalanced) {
        boolean isFor(Scenario otherScenario, long otherSeed) {
            return seed == otherSeed && scenario.equals(otherScenario);
        }
    }

    /** The latest result of Cassandra's allocator, which can take seconds. A run and its lock file need the same one. */
    private static final AtomicReference<Tokens> LATEST_TOKENS = new AtomicReference<>();

    public static ScenarioRing of(Scenario written, long seed) {
        return of(written, seed, nodes -> {});
    }

    /** Returns the ring, and reports the number of initial members that have their tokens so far. */
    public static ScenarioRing of(Scenario written, long seed, IntConsumer progress) {
        var scenario = ConfigurationGenerator.of(written, seed);
        var partitioner = scenario.ring().partitioner();
        var keyspaces = keyspaces(scenario);
        var tokens = cachedOrAllocatedTokens(scenario, seed, progress);
        var members = tokens.members();
        var empty = new RingDesign(partitioner, members, keyspaces, List.of());
        var design = new RingDesign(partitioner, members, keyspaces, tables(scenario, empty), rowTables(scenario));
        // A plug-in that cannot place the initial ring must fail before a simulation is started.
        keyspaces.stream()
                .map(Keyspace::replication)
                .filter(CustomStrategy.class::isInstance)
                .forEach(custom -> custom.replicas(design.ring()));
        return new ScenarioRing(design, settings(scenario), new TreeMap<>(tokens.joiners()), tokens.isBalanced());
    }

    private static Tokens cachedOrAllocatedTokens(Scenario scenario, long seed, IntConsumer progress) {
        var latest = LATEST_TOKENS.get();
        if (latest != null && latest.isFor(scenario, seed) && allocatesAtJoin(scenario)) {
            return latest;
        }
        var tokens = allocate(scenario, seed, progress);
        LATEST_TOKENS.set(tokens);
        return tokens;
    }

    private static Tokens allocate(Scenario scenario, long seed, IntConsumer progress) {
        var allocation = allocation(scenario, seed);
        scenario.ring().nodes().stream()
                .filter(node -> !node.tokens().isEmpty())
                .forEach(node -> allocation.add(node.node(), node.location(), node.tokens()));
        scenario.bootstraps().forEach(joining -> allocation.reserve(joining.tokens()));
        boolean isBalanced = allocation.balanceIfLarge(
                demands(scenario, node -> node.tokens().isEmpty()));
        var members = new ArrayList<RingDesign.Member>();
        for (var node : scenario.ring().nodes()) {
            var tokens = node.tokens().isEmpty()
                    ? allocation.allocate(node.node(), node.location(), node.numTokens())
                    : node.tokens();
            members.add(new RingDesign.Member(node.node(), node.location(), tokens));
            if (node.tokens().isEmpty()) {
                progress.accept(members.size());
            }
        }
        return new Tokens(scenario, seed, members, joiners(scenario, allocation), isBalanced);
    }

    private static List<TokenAllocation.Demand> demands(Scenario scenario, Predicate<RingSpec.Node> isIncluded) {
        return scenario.ring().nodes().stream()
                .filter(isIncluded)
                .map(node -> new TokenAllocation.Demand(node.node(), node.location(), node.numTokens()))
                .toList();
    }

    /** Returns the hosts that run the nodes, if the membership has whole hosts. */
    public HostLayout layout(Scenario scenario) {
        var hosting = scenario.ring().hosting();
        if (hosting.equals(Hosting.DEFAULTS)) {
            return HostLayout.DEFAULTS;
        }

        var numTokens = new HashMap<NodeId, Integer>();
        var replaced = new HashMap<NodeId, NodeId>();
        scenario.ring().nodes().forEach(node -> numTokens.put(node.node(), node.numTokens()));
        for (var step : scenario.timeline()) {
            if (step.action() instanceof OperatorAction.Bootstrap joining) {
                numTokens.put(joining.node(), joining.numTokens());
            } else if (step.action() instanceof OperatorAction.Replace replace && !replace.isSameNode()) {
                replaced.put(replace.node(), replace.dead());
            }
        }

        var plugins = scenario.model().plugins();
        int allocateFor = plugins.hasRandomTokens(scenario.profile())
                ? 0
                : plugins.allocateForReplicas().orElse(CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR);
        var tokens = configuredTokens(scenario);
        var processes = scenario.processes();
        var locations = scenario.locations();
        var hosts = new ArrayList<HostLayout.Host>();
        for (var first : processes.firstNodes(scenario.nodes())) {
            var nodes = processes.sharedWith(first).stream()
                    .map(node -> new HostLayout.Node(
                            node, tokens.getOrDefault(node, List.of()), Optional.ofNullable(replaced.get(node))))
                    .toList();
            int count = requireNonNull(numTokens.get(replaced.getOrDefault(first, first)));
            hosts.add(new HostLayout.Host(nodes, requireNonNull(locations.get(first)), count, allocateFor));
        }
        return new HostLayout(hosts, hosting.isFounding(), hosting.changesAddresses(), hosting.config());
    }

    private static TokenAllocation allocation(Scenario scenario, long seed) {
        var keyspaces = keyspaces(scenario);
        var allocator = scenario.model().plugins().newTokenAllocator(scenario.profile(), keyspaces);
        return TokenAllocation.ofInitialRing(allocator, scenario.ring().partitioner(), keyspaces, seed);
    }

    private static SortedMap<NodeId, List<Token>> joiners(Scenario scenario, TokenAllocation allocation) {
        var joiners = new TreeMap<NodeId, List<Token>>();
        for (var step : scenario.timeline()) {
            if (step.action() instanceof OperatorAction.Bootstrap joining) {
                joiners.put(
                        joining.node(),
                        joining.tokens().isEmpty()
                                ? allocation.allocate(joining.node(), joining.location(), joining.numTokens())
                                : allocation.add(joining.node(), joining.location(), joining.tokens()));
            } else if (allocatesAtJoin(scenario)
                    && step.action() instanceof OperatorAction leaving
                    && leaving.leadsTo(NodeState.LEFT)) {
                allocation.remove(leaving.node());
            }
        }
        return joiners;
    }

    private static boolean allocatesAtJoin(Scenario scenario) {
        return scenario.model().plugins().usesCassandraAllocator(scenario.profile())
                && !scenario.ring().partitioner().preservesOrder();
    }

    /** Returns the initial members whose explicit tokens are those of Cassandra's allocator for the seed, as in a lock file. */
    public static List<NodeId> lockedAllocations(Scenario scenario, long seed, IntConsumer progress) {
        var lockedNodes = new ArrayList<NodeId>();
        if (!allocatesAtJoin(scenario)) {
            return lockedNodes;
        }

        var allocation = allocation(scenario, seed);
        allocation.balanceIfLarge(demands(scenario, node -> !node.tokens().isEmpty()));
        for (var datacenter : scenario.ring().datacenters()) {
            for (var node : datacenter.nodes()) {
                if (node.tokens().isEmpty()) {
                    break;
                }
                var allocatedTokens = allocation.allocate(
                        node.node(), node.location(), node.tokens().size());
                if (!allocatedTokens.equals(node.tokens())) {
                    break;
                }
                lockedNodes.add(node.node());
                progress.accept(lockedNodes.size());
            }
        }
        return lockedNodes;
    }

    /**
     * Returns the tokens that joining nodes are configured with. A node whose tokens are allocated when it joins is absent.
     * A node of profile 0.6 that asks the most loaded member for a token has an empty list. So has a node whose host
     * allocates its tokens, as in a ring with {@code founding} or several nodes per host.
     */
    public SortedMap<NodeId, List<Token>> configuredTokens(Scenario scenario) {
        var hosting = scenario.ring().hosting();
        boolean hostsAllocate = hosting.isFounding() || hosting.nodesPerHost() > 1;
        if (hostsAllocate) {
            // A host cannot allocate for a keyspace, so it is configured with the predicted tokens.
            var joinerTokens = new TreeMap<>(joiners);
            if (allocatesAtJoin(scenario)
                    && scenario.model().plugins().allocateForKeyspace().isEmpty()) {
                scenario.bootstraps().forEach(joining -> joinerTokens.put(joining.node(), joining.tokens()));
            }
            return joinerTokens;
        }
        if (!scenario.model().plugins().choosesTokenByLoad(scenario.profile())) {
            var joinerTokens = new TreeMap<>(joiners);
            if (allocatesAtJoin(scenario)) {
                scenario.bootstraps().stream()
                        .filter(joining -> joining.tokens().isEmpty())
                        .forEach(joining -> joinerTokens.remove(joining.node()));
            }
            return joinerTokens;
        }
        var configuredTokens = new TreeMap<NodeId, List<Token>>();
        for (var joining : scenario.bootstraps()) {
            boolean isAlone = !joining.streams();
            configuredTokens.put(
                    joining.node(), isAlone ? joiners.getOrDefault(joining.node(), List.of()) : joining.tokens());
        }
        return configuredTokens;
    }

    private static List<Keyspace> keyspaces(Scenario scenario) {
        return scenario.keyspaces().stream()
                .map(spec -> new Keyspace(
                        spec.name(),
                        ReplicationStrategy.of(
                                spec.replication().className(),
                                spec.replication().options())))
                .toList();
    }

    private static List<RingDesign.Table> tables(Scenario scenario, RingDesign empty) {
        var tables = new ArrayList<RingDesign.Table>();
        for (var keyspace : scenario.keyspaces()) {
            if (keyspace.tables().isEmpty()) {
                continue;
            }
            var ownership = empty.ring().ownership(empty.replicationOf(keyspace.name()));
            for (var table : keyspace.tables()) {
                var files = new TreeMap<NodeId, InitialFiles>();
                ownership.keySet().forEach(node -> files.put(node, table.filesOf(node)));
                tables.add(new RingDesign.Table(
                        new TableId(keyspace.name(), table.name()),
                        table.loads(ownership),
                        table.shape(),
                        files,
                        table.traffic(),
                        table.needsCleanup()));
            }
        }
        return tables;
    }

    /**
     * Checks the loads, which are known only once the tokens are.
     *
     * @throws BadInputException if the initial data of a member exceeds its disk
     */
    public ScenarioRing requireDataFits(Scenario scenario) {
        for (var member : design.members()) {
            long bytes = design.initialBytes(member.node());
            long capacity =
                    scenario.model().of(member.node(), member.location()).disk().capacityOf(member.node());
            if (bytes > capacity) {
                throw BadInputException.in(
                        scenario.name(),
                        "the ranges and snapshots of " + member.node() + " take " + Amounts.bytes(bytes)
                                + ", which does not fit its disk of " + Amounts.bytes(capacity),
                        "lower the data of the tables, balance the tokens, or raise model.disk.capacity");
            }
        }
        return this;
    }

    private static List<RingDesign.RowTable> rowTables(Scenario scenario) {
        var tables = new ArrayList<RingDesign.RowTable>();
        for (var keyspace : scenario.keyspaces()) {
            for (var table : keyspace.rowTables()) {
                tables.add(new RingDesign.RowTable(
                        new TableId(keyspace.name(), table.name()),
                        table.rows(),
                        table.rowBytes(),
                        scenario.model().gcGrace()));
            }
        }
        return tables;
    }

    private static RingSettings settings(Scenario scenario) {
        var model = scenario.model();
        var defaults = RingSettings.of(scenario.profile());
        var operations = model.tuning().operations().withSources(model.plugins().newSourcePolicy());
        var settings = defaults.tuned(model.tuning().with(operations))
                .with(scenario.membership())
                .with(model.scheduling())
                .with(cluster(defaults.cluster(), model))
                .with(defaults.gossip()
                        .withPartitioner(scenario.ring().partitioner().name())
                        .withInterval(model.gossipInterval())
                        .withThreshold(model.phiConvictThreshold()));
        var customDetector = model.plugins().failureDetector();
        if (customDetector.isPresent()) {
            settings = settings.with(settings.cluster().withDetector(customDetector.get()))
                    .with(settings.gossip().withDetector(customDetector.get()));
        }
        return withHardware(settings, model);
    }

    private static RingSettings withHardware(RingSettings settings, Model model) {
        return settings.with(model.costs())
                .with(storage(settings.storage(), model))
                .with(network(settings.network(), model.network()));
    }

    /** Applies {@code model.overrides} to a ring that has no nodes yet. */
    public void applyOverrides(Scenario scenario, RunningRing ring) {
        var model = scenario.model();
        if (model.overrides().isEmpty()) {
            return;
        }
        var datacenters = new TreeSet<String>();
        scenario.ring().datacenters().forEach(datacenter -> datacenters.add(datacenter.name()));
        scenario.locations().values().forEach(location -> datacenters.add(location.datacenter()));
        ring.override((node, location) -> withHardware(settings, model.of(node, location)), node -> {
            var nodeModel = model.of(node.id(), node.location());
            for (var to : datacenters) {
                var links = nodeModel.links(node.location().datacenter(), to);
                ring.network()
                        .setQuality(
                                node.id(), to, LinkQuality.of(links.latency()).withLoss(links.loss()));
            }
        });
        for (var from : datacenters) {
            for (var to : datacenters) {
                var bandwidth = model.links(from, to).bandwidth();
                if (!bandwidth.isUnlimited()) {
                    ring.network().shareBandwidth(from, to, bandwidth.bytesPerSecond());
                }
            }
        }
    }

    /**
     * The gossip interval is the heartbeat interval. As on a host, digests are compared twice per heartbeat.
     *
     * <p>Akka's threshold alone moves the detection of a crash by less than one heartbeat. The acceptable pause
     * therefore grows in proportion to it, as the silence that Cassandra's detector accepts does.
     */
    private static ClusterSettings cluster(ClusterSettings defaults, Model model) {
        var defaultDetection = defaults.failureDetection();
        double factor = model.phiConvictThreshold() / defaultDetection.threshold();
        return defaults.withGossipInterval(model.gossipInterval().dividedBy(2))
                .with(new ClusterSettings.FailureDetection(
                        model.gossipInterval(),
                        defaultDetection.monitored(),
                        model.phiConvictThreshold(),
                        Duration.ofMillis(
                                Math.round(defaultDetection.acceptablePause().toMillis() * factor)),
                        defaultDetection.minDeviation(),
                        defaultDetection.samples(),
                        defaultDetection.custom()));
    }

    /** Returns the storage settings with the disk of a model. */
    private static StorageSettings storage(StorageSettings defaults, Model model) {
        var disk = model.disk();
        return defaults.withSpeed(disk.read().bytesPerSecond(), disk.write().bytesPerSecond())
                .withCapacity(disk.capacity())
                .withCapacities(disk.capacities());
    }

    /** Returns whether a joining node must stream each range from the replica that loses it. */
    public static boolean isStrict(Profile profile, Model model) {
        return RingSettings.of(profile).tuned(model.tuning()).operations().consistentRangeMovement();
    }

    private static NetworkSettings network(NetworkSettings defaults, Model.Network network) {
        var near = LinkQuality.of(network.latency()).withLoss(network.loss());
        var far = LinkQuality.of(network.interDcLatency()).withLoss(network.loss());
        var settings = defaults.withinDatacenters(near).betweenDatacenters(far);
        return settings.withBandwidth(
                network.bandwidth().isUnlimited()
                        ? NetworkSettings.UNLIMITED
                        : network.bandwidth().bytesPerSecond());
    }
}
