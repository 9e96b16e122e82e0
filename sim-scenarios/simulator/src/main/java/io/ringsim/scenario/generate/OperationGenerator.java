package io.ringsim.scenario.generate;

import io.ringsim.operation.Decommission;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.fault.Start;
import io.ringsim.setup.RingDesign;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Generates the random operations of a run. All of them can succeed in some order, and a rejected or failed operation
 * is retried. At most one node loses its data, because the data need not survive a greater loss without a repair.
 */
public final class OperationGenerator {
    /** The operations that can be generated. */
    public static final List<String> KINDS = List.of(
            "bootstrap",
            "decommission",
            "replace",
            "remove",
            "move",
            "rebuild",
            "alter",
            "repair",
            "cleanup",
            "flush",
            "restart");

    /** The name in {@code operations.mix} for taking, loading and clearing snapshots. */
    public static final String SNAPSHOTS = "snapshot";

    /** The operations that do not change the topology. */
    private static final List<String> MAINTENANCE = List.of("rebuild", "repair", "cleanup", "flush", "restart");

    private static final int MAX_TOPOLOGY_CHANGES = 4;

    /** The smallest ring whose metadata log survives the death of a node. */
    private static final int VOTERS_MIN = 3;

    private static final double MAINTAINED_SHARE = 0.4;
    private static final List<String> REPAIR_FLAGS = List.of("primary_range", "sequential", "dc_parallel", "preview");
    private static final String FACTOR = "replication_factor";
    private static final Duration DOWNTIME_MAX = Duration.ofSeconds(20);
    private static final Duration RETRY = Duration.ofSeconds(20);
    /** The longest time between a node's crash and its removal or replacement. */
    private static final Duration DEAD_MAX = Duration.ofSeconds(40);

    /** The time that seeds which start together need to found their ring. */
    private static final Duration FOUNDING = Duration.ofSeconds(15);

    private final Scenario scenario;
    private final Randomness random;
    /** The members after all operations generated so far have completed. The first node of a host stands for all. */
    private final List<RingSpec.Node> members;

    /** The hosts of {@code hosts:} that have not joined. */
    private final Deque<RingSpec.Node> spareHosts;

    private final List<Step> steps = new ArrayList<>();
    /** The replication of each keyspace, before and after each change. */
    private final List<ReplicationStrategy> replications;

    private int nodeCount;
    private boolean hasLostData;

    OperationGenerator(Scenario scenario, Randomness random) {
        this.scenario = scenario;
        this.random = random;
        var ring = scenario.ring();
        this.members = new ArrayList<>(
                ring.members().stream().filter(this::isFirstOfProcess).toList());
        this.spareHosts = new ArrayDeque<>(ring.nodes().stream()
                .skip(ring.members().size())
                .filter(this::isFirstOfProcess)
                .toList());
        this.nodeCount = scenario.nodes().size();
        this.replications = scenario.keyspaces().stream()
                .map(keyspace -> strategy(keyspace.replication()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Generates the operation steps. */
    List<Step> generate(RandomSteps settings) {
        var listed = settings.kinds().stream().filter(KINDS::contains).toList();
        var kinds = listed.isEmpty() ? listed : FaultChoices.subset(listed, random);
        var changes = kinds.stream().filter(kind -> !MAINTENANCE.contains(kind)).toList();
        var times = new ArrayList<Duration>();
        for (int i = changes.isEmpty() ? 0 : 1 + random.nextInt(MAX_TOPOLOGY_CHANGES); i > 0; i--) {
            times.add(RandomChoices.between(settings.from(), settings.until(), random));
        }
        times.stream().sorted().forEach(at -> generate(random.pick(changes), at, settings));
        kinds.stream().filter(MAINTENANCE::contains).forEach(kind -> addMaintenance(kind, settings));
        return steps;
    }

    /** Schedules an operation on a random subset of the nodes that are members throughout the run. */
    private void addMaintenance(String kind, RandomSteps settings) {
        for (var node : scenario.ring().members()) {
            if (members.contains(node)
                    && random.withProbability(MAINTAINED_SHARE)
                    && (hasCopies() || !kind.equals("rebuild"))) {
                var downtime = RandomChoices.between(Duration.ZERO, DOWNTIME_MAX, random);
                add(RandomChoices.between(settings.from(), settings.until(), random), node, id -> switch (kind) {
                    case "restart" -> new OperatorAction.DrainAndRestart(id, downtime);
                    case "repair" ->
                        random.nextBoolean() ? request(kind, id) : request(kind, id, random.pick(REPAIR_FLAGS), "true");
                    default -> request(kind, id);
                });
            }
        }
    }

    /** Generates a snapshot of some of the nodes that stay, which may later be loaded. */
    List<Step> generateSnapshots(RandomSteps settings) {
        var table = scenario.workloads().stream().map(Workload::table).findFirst();
        for (var node : scenario.ring().members()) {
            boolean isGone = scenario.timeline().stream()
                    .anyMatch(step -> OperatorAction.matches(step, "decommission", node.node())
                            || (step.action() instanceof Crash crash
                                    && crash.nodes().contains(node.node())));
            if (table.isEmpty() || isGone || !random.withProbability(MAINTAINED_SHARE)) {
                continue;
            }
            var at = RandomChoices.between(settings.from(), settings.until(), random);
            var name = "random-" + node.node();
            steps.add(new Step(new Step.At(at), request(SNAPSHOTS, node.node(), "tag", name), Optional.of(RETRY)));
            if (random.nextBoolean()) {
                // Loading a table that steps truncate would bring its rows back.
                var load = request(
                        "load-snapshot",
                        node.node(),
                        "tag",
                        name,
                        "keyspace",
                        table.get().keyspace(),
                        "table",
                        table.get().table());
                steps.add(new Step(
                        new Step.At(RandomChoices.between(at, settings.until(), random)), load, Optional.of(RETRY)));
            }
        }
        return steps;
    }

    /** Returns whether every row has a second replica, from which a node can restore it. */
    private boolean hasCopies() {
        return replications.stream().allMatch(replication -> replication.replicationFactor() > 1);
    }

    /** Returns whether an operation needs the node, which therefore must not die. */
    private boolean isOperated(RingSpec.Node node) {
        return steps.stream()
                .anyMatch(step -> step.action() instanceof OperatorAction operation
                        && operation.node().equals(node.node()));
    }

    /** Changes the factor of a keyspace that no client uses. The checks of responses rely on the initial replication. */
    private void alter(Duration at, RandomSteps settings) {
        var unused = scenario.keyspaces().stream()
                .skip(settings.kinds().contains(StatementGenerator.KIND) ? 1 : 0)
                .filter(keyspace -> scenario.workloads().stream()
                        .noneMatch(any -> any.table().keyspace().equals(keyspace.name())))
                .toList();
        if (unused.isEmpty()) {
            return;
        }
        var keyspace = random.pick(unused);
        var node = random.pick(members);
        var datacenter = node.location().datacenter();
        var options = new TreeMap<>(keyspace.replication().options());
        boolean isLocal = options.containsKey(datacenter);
        var factor = Long.toString(Math.min(2 + random.nextInt(2), membersIn(datacenter)));
        if (!factor.equals("1") && options.replace(isLocal ? datacenter : FACTOR, factor) != null) {
            replications.add(
                    strategy(new KeyspaceSpec.Replication(keyspace.replication().className(), options)));
            var action = isLocal
                    ? request("alter", node.node(), "keyspace", keyspace.name(), FACTOR, factor, "dc", datacenter)
                    : request("alter", node.node(), "keyspace", keyspace.name(), FACTOR, factor);
            steps.add(new Step(new Step.At(at), action, Optional.of(RETRY)));
        }
    }

    private static ReplicationStrategy strategy(KeyspaceSpec.Replication replication) {
        return ReplicationStrategy.of(replication.className(), replication.options());
    }

    private String randomToken() {
        return scenario.ring().partitioner().randomToken(random).toString();
    }

    /** Returns an operation with the fields of its form, which are given as a name and a value in turn. */
    private OperatorAction request(String kind, NodeId node, String... fields) {
        var values = new TreeMap<String, String>();
        for (int i = 0; i < fields.length; i += 2) {
            values.put(fields[i], fields[i + 1]);
        }
        var arguments = new RequestForm.Arguments(node, scenario.ring().partitioner(), values);
        return new OperatorAction.Requested(
                RequestForms.named(kind).orElseThrow().request(arguments), values, Optional.empty());
    }

    private void generate(String kind, Duration at, RandomSteps settings) {
        switch (kind) {
            case "bootstrap" -> bootstrap(at);
            case "decommission" ->
                pick(true).ifPresent(node -> {
                    members.remove(node);
                    add(at, node, id -> new OperatorAction.Requested(new Decommission(id, false)));
                });
            case "replace" ->
                crashThen(
                        at,
                        false,
                        (dead, id) -> new OperatorAction.Replace(
                                id, scenario.ring().hosts().isPresent() ? id : dead.node(), dead.location()));
            case "move" ->
                pick(false)
                        .filter(node -> node.numTokens() == 1)
                        .ifPresent(node -> add(at, node, id -> request("move", id, "token", randomToken())));
            case "alter" -> alter(at, settings);
            case "remove" -> crashThen(at, true, (dead, id) -> new OperatorAction.Requested(new RemoveNode(id)));
            default -> throw new IllegalArgumentException("unsupported random operation: " + kind);
        }
    }

    private void bootstrap(Duration at) {
        var joining =
                scenario.ring().hosts().isPresent() ? Optional.ofNullable(spareHosts.poll()) : Optional.of(newNode());
        joining.ifPresent(node -> {
            members.add(node);
            add(at, node, id -> new OperatorAction.Bootstrap(id, node.location(), node.numTokens(), List.of(), true));
        });
    }

    private RingSpec.Node newNode() {
        var datacenter = random.pick(scenario.ring().datacenters());
        var id = newName();
        return new RingSpec.Node(
                id,
                new Location(datacenter.name(), random.pick(datacenter.racks())),
                datacenter.numTokens(),
                List.of());
    }

    private boolean isFirstOfProcess(RingSpec.Node node) {
        return scenario.ring().sharingProcess(node.node()).get(0).equals(node.node());
    }

    /**
     * Crashes a member permanently, and schedules its removal or replacement. Does nothing if a member has already lost
     * its data.
     */
    private void crashThen(Duration at, boolean leaves, BiFunction<RingSpec.Node, NodeId, OperatorAction> operation) {
        var candidate = hasLostData || !hasCopies() || stayingMembers() < VOTERS_MIN || mayBeFounding(at)
                ? Optional.<RingSpec.Node>empty()
                : pick(leaves);
        candidate
                .filter(node -> scenario.ring().members().contains(node) && !isOperated(node))
                .ifPresent(dead -> {
                    hasLostData = true;
                    members.remove(dead);
                    steps.add(new Step(
                            new Step.At(at), new Crash(scenario.ring().sharingProcess(dead.node()), Optional.empty())));
                    var id = leaves || scenario.ring().hosts().isPresent() || random.withProbability(0.5)
                            ? dead.node()
                            : newName();
                    var subject = new RingSpec.Node(id, dead.location(), dead.numTokens(), dead.tokens());
                    if (!leaves) {
                        members.add(subject);
                    }
                    add(
                            RandomChoices.between(at, at.plus(DEAD_MAX), random),
                            subject,
                            each -> operation.apply(dead, each));
                });
    }

    /** A ring is never founded if a seed dies first. Faults can delay seeds that start one by one for any time. */
    private boolean mayBeFounding(Duration at) {
        return scenario.ring().hosts().isPresent()
                && (at.compareTo(FOUNDING) < 0
                        || scenario.timeline().stream()
                                .anyMatch(step -> step.action() instanceof Start
                                        && !step.start().equals(new Step.At(Duration.ZERO))));
    }

    /** Adds an operation for each node in the process of the given one. */
    private void add(Duration at, RingSpec.Node first, Function<NodeId, OperatorAction> operation) {
        scenario.ring()
                .sharingProcess(first.node())
                .forEach(node -> steps.add(new Step(new Step.At(at), operation.apply(node), Optional.of(RETRY))));
    }

    private NodeId newName() {
        var name = new NodeId("n" + ++nodeCount);
        return scenario.nodes().contains(name) ? newName() : name;
    }

    /** Picks a random member. If the member is to leave, enough nodes must remain for the replication factor. */
    private Optional<RingSpec.Node> pick(boolean leaves) {
        var candidates =
                members.stream().filter(node -> !leaves || isSpare(node)).toList();
        return candidates.isEmpty() ? Optional.empty() : Optional.of(random.pick(candidates));
    }

    private boolean isSpare(RingSpec.Node node) {
        var datacenter = node.location().datacenter();
        long near = membersIn(datacenter);
        var rules = scenario.profile().operations().rules();
        boolean keepsSystemReplicas = !rules.checksReplicationFactor()
                || rules.systemKeyspaces().stream()
                        .allMatch(
                                system -> members.size() > system.replication().replicationFactor());
        // A scenario cannot change the seed lists, and a node needs a seed to start.
        boolean keepsSeed = scenario.ring().members().stream()
                .limit(RingDesign.SEEDS)
                .anyMatch(seed -> !seed.equals(node) && members.contains(seed));
        return keepsSystemReplicas
                && keepsSeed
                && (!hasLostData || stayingMembers() >= VOTERS_MIN)
                && replications.stream().allMatch(replication -> near > replication.replicationFactor(datacenter));
    }

    /** Counts the initial members that have neither left nor died. A node that is to join may not have joined in time. */
    private long stayingMembers() {
        return scenario.ring().members().stream().filter(members::contains).count();
    }

    private long membersIn(String datacenter) {
        return members.stream()
                .filter(node -> node.location().datacenter().equals(datacenter))
                .count();
    }
}
