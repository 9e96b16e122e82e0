package io.ringsim.scenario.generate;

import static java.util.Objects.requireNonNull;

import io.ringsim.operation.Decommission;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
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

    /** The share of the runs that have one kind of maintenance, and the share of the nodes that it then covers. */
    private static final double MAINTENANCE_SHARE = 0.4;

    private static final double MAINTAINED_SHARE = 0.4;
    private static final List<String> REPAIR_FLAGS = List.of("primary_range", "sequential", "dc_parallel", "preview");
    private static final String FACTOR = "replication_factor";

    /** The probability that a change starts while the previous one is running, or shortly after its end. */
    private static final double OVERLAPPING = 0.7;

    /** The time that seeds which start together need to found their ring. */
    private static final Duration FOUNDING = Duration.ofSeconds(15);

    private final Scenario scenario;
    private final RandomSteps settings;
    private final Randomness random;

    /** The time until a failed operation is retried, and the longest downtime of a restart. */
    private final Duration retry;

    /** The members after all operations generated so far have completed. The first node of a host stands for all. */
    private final List<RingSpec.Node> members;

    /** The nodes of each process, by its first node; including the processes that the generated steps add. */
    private final Map<NodeId, List<NodeId>> processes = new HashMap<>();

    private final List<Step> steps = new ArrayList<>();
    /** The replication of each keyspace, before and after each change. */
    private final List<ReplicationStrategy> replications;

    private int nodeCount;
    private boolean hasLostData;

    OperationGenerator(Scenario scenario, RandomSteps settings, Randomness random) {
        this.scenario = scenario;
        this.settings = settings;
        this.random = random;
        this.retry = Duration.ofSeconds(1 + settings.span().toSeconds() / 4);
        this.members = new ArrayList<>();
        var written = scenario.processes();
        for (var node : scenario.ring().nodes()) {
            var process = written.sharedWith(node.node());
            if (process.get(0).equals(node.node())) {
                members.add(node);
                processes.put(node.node(), process);
            }
        }
        this.nodeCount = scenario.nodes().size();
        this.replications = scenario.keyspaces().stream()
                .map(keyspace -> strategy(keyspace.replication()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Generates the operation steps. */
    List<Step> generate() {
        var listed = settings.kinds().stream().filter(KINDS::contains).toList();
        var changes = new ArrayList<>(listed);
        changes.removeAll(MAINTENANCE);
        for (var at : changeTimes()) {
            random.shuffle(changes);
            int before = steps.size();
            for (int i = 0; i < changes.size() && steps.size() == before; i++) {
                generate(changes.get(i), at); // adds nothing if the ring does not allow the change
            }
        }
        for (var kind : listed) {
            boolean isHazard = kind.equals("cleanup") && !steps.isEmpty() && mayCleanUpGainedRanges();
            if (MAINTENANCE.contains(kind) && random.withProbability(MAINTENANCE_SHARE) && !isHazard) {
                addMaintenance(kind);
            }
        }
        return steps;
    }

    /** Cassandra deletes what a node has just received if its view is stale, and before 3.11 also if it is not. */
    private boolean mayCleanUpGainedRanges() {
        var rules = scenario.model().tuning().operations().rules();
        boolean mayBeStale = scenario.faults().isPresent() && !rules.has(Improvement.CLEANUP_CONFIRMS_VIEW);
        return mayBeStale || !rules.checksPendingRangesForCleanup();
    }

    /** Returns the start times of the topology changes, in order. */
    private List<Duration> changeTimes() {
        var times = new ArrayList<Duration>();
        for (int left = 1 + random.nextInt(MAX_TOPOLOGY_CHANGES); left > 0; left--) {
            var at = RandomChoices.between(settings.from(), settings.until(), random);
            if (!times.isEmpty() && random.withProbability(OVERLAPPING)) {
                var soon = times.get(times.size() - 1).plus(FaultChoices.duration(Duration.ofMillis(1), retry, random));
                at = Collections.min(List.of(soon, settings.until()));
            }
            times.add(at);
        }
        Collections.sort(times);
        return times;
    }

    /** Schedules an operation on a random subset of the nodes that are members throughout the run. */
    private void addMaintenance(String kind) {
        for (var node : scenario.ring().nodes()) {
            if (members.contains(node)
                    && random.withProbability(MAINTAINED_SHARE)
                    && (hasCopies() || !kind.equals("rebuild"))) {
                var downtime = RandomChoices.between(Duration.ZERO, retry, random);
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
    List<Step> generateSnapshots() {
        var table = scenario.workloads().stream().map(Workload::table).findFirst();
        for (var node : scenario.ring().nodes()) {
            boolean isGone = scenario.timeline().stream()
                    .anyMatch(step -> OperatorAction.matches(step, "decommission", node.node())
                            || (step.action() instanceof Crash crash
                                    && crash.nodes().contains(node.node())));
            if (table.isEmpty() || isGone || !random.withProbability(MAINTAINED_SHARE)) {
                continue;
            }
            var at = RandomChoices.between(settings.from(), settings.until(), random);
            var name = "random-" + node.node();
            steps.add(new Step(new Step.At(at), request(SNAPSHOTS, node.node(), "tag", name), Optional.of(retry)));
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
                        new Step.At(RandomChoices.between(at, settings.until(), random)), load, Optional.of(retry)));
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

    /** Changes the replication factor of a keyspace. */
    private void alter(Duration at) {
        if (scenario.keyspaces().isEmpty()) {
            return;
        }
        var keyspace = random.pick(scenario.keyspaces());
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
            steps.add(new Step(new Step.At(at), action, Optional.of(retry)));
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

    private void generate(String kind, Duration at) {
        switch (kind) {
            case "bootstrap" -> bootstrap(at);
            case "decommission" ->
                pick(true).ifPresent(node -> {
                    members.remove(node);
                    add(at, node, id -> new OperatorAction.Requested(new Decommission(id, false)));
                });
            case "replace" -> crashThen(at, false);
            case "move" ->
                pick(false)
                        .filter(node -> node.numTokens() == 1)
                        .ifPresent(node -> add(at, node, id -> request("move", id, "token", randomToken())));
            case "alter" -> alter(at);
            case "remove" -> crashThen(at, true);
            default -> throw new IllegalArgumentException("unsupported random operation: " + kind);
        }
    }

    private void bootstrap(Duration at) {
        var datacenter = random.pick(scenario.ring().datacenters());
        var location = new Location(datacenter.name(), random.pick(racksForNewProcess(datacenter)));
        var node = new RingSpec.Node(newProcess(), location, datacenter.numTokens(), List.of());
        members.add(node);
        boolean mayCollide = !scenario.profile().has(Improvement.DISTINCT_TOKENS)
                && scenario.model().plugins().usesCassandraAllocator(scenario.profile())
                && steps.stream().anyMatch(step -> step.action() instanceof OperatorAction.Bootstrap);
        int count = node.numTokens();
        add(
                at,
                node,
                id -> new OperatorAction.Bootstrap(
                        id, location, count, mayCollide ? randomTokens(count) : List.of(), true));
    }

    /** Returns the {@code initial_token} with which an operator avoids CASSANDRA-16364. */
    private List<Token> randomTokens(int count) {
        var tokens = new TreeSet<Token>();
        while (tokens.size() < count) {
            tokens.add(scenario.ring().partitioner().randomToken(random));
        }
        return List.copyOf(tokens);
    }

    /**
     * Returns the racks in which a process may start. Only racks keep two replicas off one host, so a host with several
     * nodes gets an empty rack if there is one.
     */
    private List<String> racksForNewProcess(RingSpec.Datacenter datacenter) {
        var empty = new ArrayList<>(datacenter.racks());
        for (var member : members) {
            if (member.location().datacenter().equals(datacenter.name())) {
                empty.remove(member.location().rack());
            }
        }
        return scenario.ring().hosting().nodesPerHost() == 1 || empty.isEmpty() ? datacenter.racks() : empty;
    }

    /**
     * Crashes a member permanently, and schedules its removal or replacement. Does nothing if a member has already lost
     * its data.
     */
    private void crashThen(Duration at, boolean leaves) {
        var candidate = hasLostData || !hasCopies() || stayingMembers() < VOTERS_MIN || mayBeFounding(at)
                ? Optional.<RingSpec.Node>empty()
                : pick(leaves);
        candidate
                .filter(node -> scenario.ring().nodes().contains(node) && !isOperated(node))
                .ifPresent(dead -> {
                    hasLostData = true;
                    members.remove(dead);
                    var lost = processOf(dead.node());
                    steps.add(new Step(new Step.At(at), new Crash(lost, Optional.empty())));
                    var first = leaves || random.withProbability(0.5) ? dead.node() : newProcess();
                    var subject = new RingSpec.Node(first, dead.location(), dead.numTokens(), dead.tokens());
                    var later = RandomChoices.between(at, at.plus(settings.span()), random);
                    if (leaves) {
                        add(later, subject, id -> new OperatorAction.Requested(new RemoveNode(id)));
                    } else {
                        members.add(subject);
                        var successors = processOf(first);
                        add(
                                later,
                                subject,
                                id -> new OperatorAction.Replace(
                                        id, lost.get(successors.indexOf(id)), dead.location()));
                    }
                });
    }

    /** A ring is never founded if a seed dies first. Faults can delay seeds that start one by one for any time. */
    private boolean mayBeFounding(Duration at) {
        return scenario.ring().hosting().isFounding()
                && (at.compareTo(FOUNDING) < 0
                        || scenario.timeline().stream()
                                .anyMatch(step -> step.action() instanceof Start
                                        && !step.start().equals(new Step.At(Duration.ZERO))));
    }

    /** Adds an operation for each node in the process of the given one. */
    private void add(Duration at, RingSpec.Node first, Function<NodeId, OperatorAction> operation) {
        processOf(first.node())
                .forEach(node -> steps.add(new Step(new Step.At(at), operation.apply(node), Optional.of(retry))));
    }

    private List<NodeId> processOf(NodeId first) {
        return requireNonNull(processes.get(first));
    }

    /** Names the nodes of a new process with the next numbers that belong to one host, and returns the first. */
    private NodeId newProcess() {
        int size = scenario.ring().hosting().nodesPerHost();
        nodeCount += Math.floorMod(-nodeCount, size);
        var names = new ArrayList<NodeId>();
        while (names.size() < size) {
            names.add(new NodeId("n" + ++nodeCount));
        }
        if (!Collections.disjoint(names, scenario.nodes())) {
            return newProcess();
        }
        processes.put(names.get(0), names);
        return names.get(0);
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
        boolean keepsSeed = scenario.ring().nodes().stream()
                .limit(RingDesign.SEEDS)
                .anyMatch(seed -> !seed.equals(node) && members.contains(seed));
        return keepsSystemReplicas
                && keepsSeed
                && (!hasLostData || stayingMembers() >= VOTERS_MIN)
                && replications.stream().allMatch(replication -> near > replication.replicationFactor(datacenter));
    }

    /** Counts the initial members that have neither left nor died. A node that is to join may not have joined in time. */
    private long stayingMembers() {
        return scenario.ring().nodes().stream().filter(members::contains).count();
    }

    private long membersIn(String datacenter) {
        return members.stream()
                .filter(node -> node.location().datacenter().equals(datacenter))
                .count();
    }
}
