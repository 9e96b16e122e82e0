package io.ringsim.scenario.generate;

import static io.ringsim.operation.OperationKind.ALTER;
import static io.ringsim.operation.OperationKind.ASSASSINATE;
import static io.ringsim.operation.OperationKind.BOOTSTRAP;
import static io.ringsim.operation.OperationKind.CLEANUP;
import static io.ringsim.operation.OperationKind.DECOMMISSION;
import static io.ringsim.operation.OperationKind.FLUSH;
import static io.ringsim.operation.OperationKind.LOAD_SNAPSHOT;
import static io.ringsim.operation.OperationKind.MOVE;
import static io.ringsim.operation.OperationKind.REBUILD;
import static io.ringsim.operation.OperationKind.REMOVE;
import static io.ringsim.operation.OperationKind.REPAIR;
import static io.ringsim.operation.OperationKind.REPLACE;
import static io.ringsim.operation.OperationKind.RESTART;
import static io.ringsim.operation.OperationKind.SNAPSHOT;
import static java.util.Objects.requireNonNull;

import io.ringsim.data.TableId;
import io.ringsim.operation.OperationKind;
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
import io.ringsim.setup.MembershipKind;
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
 * Generates the random operations of a run. Some are aimed at the {@linkplain NodeStage states} through which earlier ones
 * take their nodes, whether or not they make sense there. A rejected or failed operation is retried until it has
 * succeeded, or its node is gone. More nodes may die than the data survives, but never a majority of the voters.
 */
public final class OperationGenerator {
    /** The operations that can be generated. */
    public static final List<OperationKind> KINDS = List.of(
            BOOTSTRAP,
            DECOMMISSION,
            REPLACE,
            REMOVE,
            ASSASSINATE,
            MOVE,
            REBUILD,
            ALTER,
            REPAIR,
            CLEANUP,
            FLUSH,
            RESTART);

    /** The operations that do not change the topology. */
    private static final List<OperationKind> MAINTENANCE = List.of(REBUILD, REPAIR, CLEANUP, FLUSH, RESTART);

    private static final int MAX_TOPOLOGY_CHANGES = 4;

    private static final int MAX_AIMED_MOVES = 2;

    /** The probability of an operator's shortcut: a join without a bootstrap, or a forced removal. */
    private static final double SHORTCUT_PROBABILITY = 0.1;

    /** The operations on a dead node. */
    private static final List<OperationKind> EVICTIONS = List.of(REPLACE, REMOVE, ASSASSINATE);

    /** The share of the runs that have one kind of maintenance, and the share of the nodes that it then covers. */
    private static final double MAINTENANCE_SHARE = 0.4;

    private static final double MAINTAINED_SHARE = 0.4;
    private static final List<String> REPAIR_FLAGS = List.of("primary_range", "sequential", "dc_parallel", "preview");
    private static final String FACTOR = "replication_factor";

    /** The probability that a change starts while the previous one is running, or shortly after its end. */
    private static final double OVERLAP_PROBABILITY = 0.7;

    /** The time that seeds which start together need to found their ring. */
    private static final Duration FOUNDING_TIME = Duration.ofSeconds(15);

    private final Scenario scenario;
    private final RandomSteps settings;
    private final Randomness random;

    /** The time until a failed operation is retried, and the longest downtime of a restart. */
    private final Duration retryDelay;

    /** The members after all operations generated so far have completed. The first node of a host stands for all. */
    private final List<RingSpec.Node> members;

    /** The nodes of each process, by its first node; including the processes that the generated steps add. */
    private final Map<NodeId, List<NodeId>> processes = new HashMap<>();

    private final List<Step> steps = new ArrayList<>();
    /** The replication of each keyspace, before and after each change. */
    private final List<ReplicationStrategy> replications;

    private int nodeCount;
    private final List<NodeId> deadNodes = new ArrayList<>();

    OperationGenerator(Scenario scenario, RandomSteps settings, Randomness random) {
        this.scenario = scenario;
        this.settings = settings;
        this.random = random;
        this.retryDelay = Duration.ofSeconds(1 + settings.span().toSeconds() / 4);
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
        var kinds = settings.operations().stream().filter(KINDS::contains).toList();
        var changeKinds = new ArrayList<>(kinds);
        changeKinds.removeAll(MAINTENANCE);

        for (var at : changeTimes()) {
            random.shuffle(changeKinds);
            addFirstPossibleChange(changeKinds, at);
        }
        addAimedOperations(kinds, changeKinds);
        for (var kind : kinds) {
            if (MAINTENANCE.contains(kind) && random.withProbability(MAINTENANCE_SHARE)) {
                addMaintenance(kind);
            }
        }
        return steps;
    }

    private void addFirstPossibleChange(List<OperationKind> changeKinds, Duration at) {
        int stepCount = steps.size();
        for (var kind : changeKinds) {
            addChange(kind, at, Optional.empty());
            if (steps.size() > stepCount) {
                return;
            }
        }
    }

    private void addAimedOperations(List<OperationKind> kinds, List<OperationKind> changeKinds) {
        int count = random.nextInt(MAX_AIMED_MOVES + 1);
        if (hasHosts() || kinds.isEmpty()) {
            return;
        }
        for (int i = 0; i < count; i++) {
            var kind = random.pick(changeKinds.isEmpty() || random.nextBoolean() ? kinds : changeKinds);
            NodeStage.pick(steps, scenario.model().tuning().operations(), random)
                    .ifPresent(visit -> addAimedOperation(kind, visit));
        }
    }

    /** A host repeats its join by itself, and checks its directory, so an operator can make fewer mistakes with it. */
    private boolean hasHosts() {
        return scenario.membership() == MembershipKind.AKKA_CLUSTER;
    }

    /** Adds a move for a node that is likely to be in a certain state. */
    private void addAimedOperation(OperationKind kind, NodeStage.Visit visit) {
        var node = visit.node();
        var member = members.stream()
                .filter(candidate -> candidate.node().equals(node))
                .findFirst();
        if (member.isEmpty() && !visit.stage().isDeparting()) {
            return; // The node's departure is planned, and must still be possible.
        }
        if (MAINTENANCE.contains(kind)) {
            addMaintenanceOn(kind, visit.at(), node);
        } else if (member.isPresent()) {
            addChange(kind, visit.at(), member);
        } else if (kind == ALTER) {
            alter(visit.at(), node);
        } else if (kind == MOVE) {
            add(visit.at(), node, id -> request(kind, id, "token", randomToken()));
        } else if (kind == DECOMMISSION || (deadNodes.contains(node) && kind == REMOVE)) {
            add(visit.at(), node, id -> request(kind, id));
        } else if (EVICTIONS.contains(kind) && mayDie(node, visit.at())) {
            evict(kind == REPLACE ? REMOVE : kind, kill(node, visit.at()), node);
        }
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
            if (!times.isEmpty() && random.withProbability(OVERLAP_PROBABILITY)) {
                var soon = times.get(times.size() - 1)
                        .plus(FaultChoices.duration(Duration.ofMillis(1), retryDelay, random));
                at = Collections.min(List.of(soon, settings.until()));
            }
            times.add(at);
        }
        Collections.sort(times);
        return times;
    }

    /** Schedules an operation on a random subset of the nodes that are members throughout the run. */
    private void addMaintenance(OperationKind kind) {
        for (var node : scenario.ring().nodes()) {
            if (members.contains(node) && random.withProbability(MAINTAINED_SHARE)) {
                addMaintenanceOn(kind, RandomChoices.between(settings.from(), settings.until(), random), node.node());
            }
        }
    }

    private void addMaintenanceOn(OperationKind kind, Duration at, NodeId node) {
        boolean isHazard = kind == CLEANUP
                && mayCleanUpGainedRanges()
                && steps.stream()
                        .anyMatch(step -> step.action() instanceof OperatorAction action && action.changesTopology());
        if (isHazard || (kind == REBUILD && !hasCopies())) {
            return;
        }
        var downtime = RandomChoices.between(Duration.ZERO, retryDelay, random);
        add(at, node, id -> switch (kind) {
            case RESTART -> new OperatorAction.DrainAndRestart(id, downtime);
            case REPAIR ->
                random.nextBoolean() ? request(kind, id) : request(kind, id, random.pick(REPAIR_FLAGS), "true");
            default -> request(kind, id);
        });
    }

    /** Generates a snapshot of some of the nodes that stay, which may later be loaded. */
    List<Step> generateSnapshots() {
        var table = scenario.workloads().stream().map(Workload::table).findFirst();
        for (var node : scenario.ring().nodes()) {
            if (table.isPresent()
                    && !leavesOrCrashes(scenario, node.node())
                    && random.withProbability(MAINTAINED_SHARE)) {
                addSnapshot(node.node(), table.get());
            }
        }
        return steps;
    }

    /** Returns whether a step of the timeline decommissions or crashes the node. */
    static boolean leavesOrCrashes(Scenario scenario, NodeId node) {
        return scenario.timeline().stream()
                .anyMatch(step -> OperatorAction.matches(step, DECOMMISSION, node)
                        || (step.action() instanceof Crash crash
                                && crash.nodes().contains(node)));
    }

    private void addSnapshot(NodeId node, TableId table) {
        var at = RandomChoices.between(settings.from(), settings.until(), random);
        var tag = "random-" + node;
        addRetriedStep(at, request(SNAPSHOT, node, "tag", tag));
        if (random.nextBoolean()) {
            // Only a workload's table is loaded: loading a table that steps truncate would bring its rows back.
            var load = request(LOAD_SNAPSHOT, node, "tag", tag, "keyspace", table.keyspace(), "table", table.table());
            addRetriedStep(RandomChoices.between(at, settings.until(), random), load);
        }
    }

    /** Returns whether every row has a second replica, from which a node can restore it. */
    private boolean hasCopies() {
        return replications.stream().allMatch(replication -> replication.replicationFactor() > 1);
    }

    /** Returns whether a step runs an operation on the node. */
    private boolean isOperated(NodeId node) {
        return steps.stream()
                .anyMatch(step -> step.action() instanceof OperatorAction operation
                        && operation.node().equals(node));
    }

    /** Changes the replication factor of a keyspace. */
    private void alter(Duration at, NodeId node) {
        if (scenario.keyspaces().isEmpty()) {
            return;
        }
        var keyspace = random.pick(scenario.keyspaces());
        var datacenter = random.pick(members).location().datacenter();
        var options = new TreeMap<>(keyspace.replication().options());
        boolean isLocal = options.containsKey(datacenter);
        // A higher factor is the riskier change, because former replicas regain their ranges.
        int higher = strategy(keyspace.replication()).replicationFactor(datacenter) + 1;
        var factor = Long.toString(Math.min(random.pick(List.of(2, 3, higher, higher)), membersIn(datacenter)));
        if (!factor.equals("1") && options.replace(isLocal ? datacenter : FACTOR, factor) != null) {
            replications.add(
                    strategy(new KeyspaceSpec.Replication(keyspace.replication().className(), options)));
            var action = isLocal
                    ? request(ALTER, node, "keyspace", keyspace.name(), FACTOR, factor, "dc", datacenter)
                    : request(ALTER, node, "keyspace", keyspace.name(), FACTOR, factor);
            addRetriedStep(at, action);
        }
    }

    private static ReplicationStrategy strategy(KeyspaceSpec.Replication replication) {
        return ReplicationStrategy.of(replication.className(), replication.options());
    }

    private String randomToken() {
        return scenario.ring().partitioner().randomToken(random).toString();
    }

    /** Returns an operation with the fields of its form, which are given as a name and a value in turn. */
    private OperatorAction request(OperationKind kind, NodeId node, String... fields) {
        var values = new TreeMap<String, String>();
        for (int i = 0; i < fields.length; i += 2) {
            values.put(fields[i], fields[i + 1]);
        }
        var arguments = new RequestForm.Arguments(node, scenario.ring().partitioner(), values);
        return new OperatorAction.Requested(
                RequestForms.named(kind.toString()).orElseThrow().request(arguments), values, Optional.empty());
    }

    /** Adds a topology change of the given member, or of a random one. Adds nothing if the ring does not allow the change. */
    private void addChange(OperationKind kind, Duration at, Optional<RingSpec.Node> subject) {
        var candidates = subject.map(List::of).orElse(members);
        switch (kind) {
            case BOOTSTRAP -> bootstrap(at);
            case DECOMMISSION ->
                pickSpare(candidates).ifPresent(node -> {
                    members.remove(node);
                    add(at, node.node(), id -> request(kind, id));
                });
            case MOVE ->
                pickAny(candidates)
                        .filter(node -> node.numTokens() == 1)
                        .ifPresent(node -> add(at, node.node(), id -> request(kind, id, "token", randomToken())));
            case ALTER -> pickAny(candidates).ifPresent(node -> alter(at, node.node()));
            case REPLACE ->
                pickAny(candidates).filter(node -> mayDie(node.node(), at)).ifPresent(dead -> replace(at, dead));
            case REMOVE, ASSASSINATE ->
                pickSpare(candidates).filter(node -> mayDie(node.node(), at)).ifPresent(dead -> {
                    members.remove(dead);
                    evict(kind, kill(dead.node(), at), dead.node());
                });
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
        boolean streams =
                hasHosts() || !settings.operations().contains(REPAIR) || !random.withProbability(SHORTCUT_PROBABILITY);
        add(
                at,
                node.node(),
                id -> new OperatorAction.Bootstrap(
                        id, location, count, mayCollide ? randomTokens(count) : List.of(), streams));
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

    /** Returns whether the node would stay dead, and the other voters would keep their majority. */
    private boolean mayDie(NodeId node, Duration at) {
        boolean mayReturn = steps.stream()
                .anyMatch(step ->
                        OperatorAction.matches(step, RESTART, node) || OperatorAction.matches(step, REPLACE, node));
        boolean suitsHosts = deadNodes.isEmpty() && !isOperated(node) && !mayBeFounding(at);
        return !mayReturn
                && !deadNodes.contains(node)
                && survivorsWithout(node) > deadNodes.size() + 1
                && (suitsHosts || !hasHosts());
    }

    /** Ends a node for good, and returns the time at which the operator reacts. A lost disk ends the retries of its operations. */
    private Duration kill(NodeId node, Duration at) {
        deadNodes.add(node);
        steps.add(new Step(
                new Step.At(at),
                new Crash(
                        isOperated(node) ? Crash.Kind.LOSE_DISK : Crash.Kind.CRASH,
                        processOf(node),
                        Optional.empty())));
        return RandomChoices.between(at, at.plus(settings.span()), random);
    }

    private void evict(OperationKind kind, Duration at, NodeId dead) {
        add(at, dead, id -> request(kind, id));
        if (kind == REMOVE && !hasHosts() && random.withProbability(SHORTCUT_PROBABILITY)) {
            add(at.plus(scenario.model().ringDelay()), dead, OperatorAction.ForceRemoval::new);
        }
    }

    /**
     * Kills a member and replaces it. The replacement may be impossible, because the node has not joined, its rack is
     * wrong, or its sources are dead too. The operator then removes the member instead.
     */
    private void replace(Duration at, RingSpec.Node dead) {
        var location = dead.location();
        boolean mayRemove =
                isSpare(dead) && !hasHosts() && settings.operations().contains(REMOVE);
        if (mayRemove && scenario.profile().has(Improvement.REPLACEMENT_KEEPS_REPLICAS)) {
            location = random.pick(scenario.ring().nodes()).location();
        }
        boolean isCertain = location.equals(dead.location()) && !isOperated(dead.node()) && deadNodes.isEmpty();
        if ((!isCertain && !mayRemove) || replications.stream().anyMatch(this::mayShareOneHost)) {
            return;
        }
        members.remove(dead);
        var later = kill(dead.node(), at);
        var first = isCertain && random.nextBoolean() ? dead.node() : newProcess();
        var successor = new RingSpec.Node(first, location, dead.numTokens(), dead.tokens());
        add(
                later,
                first,
                id -> new OperatorAction.Replace(
                        id, processOf(dead.node()).get(processOf(first).indexOf(id)), successor.location()));
        if (isCertain) {
            members.add(successor);
        } else {
            evict(REMOVE, later.plus(scenario.model().tuning().operations().replaceDelay()), dead.node());
        }
    }

    /** Returns whether one host may have all replicas of a range, so that its replacement would have no source. */
    private boolean mayShareOneHost(ReplicationStrategy replication) {
        int factor = replication.replicationFactor();
        return factor > 1 && factor <= scenario.ring().hosting().nodesPerHost();
    }

    /** A ring is never founded if a seed dies first. Faults can delay seeds that start one by one for any time. */
    private boolean mayBeFounding(Duration at) {
        return scenario.ring().hosting().isFounding()
                && (at.compareTo(FOUNDING_TIME) < 0
                        || scenario.timeline().stream()
                                .anyMatch(step -> step.action() instanceof Start
                                        && !step.start().equals(new Step.At(Duration.ZERO))));
    }

    /** Adds an operation for each node in the process of the given one. */
    private void add(Duration at, NodeId first, Function<NodeId, OperatorAction> operation) {
        processOf(first).forEach(node -> addRetriedStep(at, operation.apply(node)));
    }

    private void addRetriedStep(Duration at, OperatorAction action) {
        steps.add(new Step(new Step.At(at), action, Optional.of(retryDelay)));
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

    /** Picks a node without which enough nodes remain for the replicas. */
    private Optional<RingSpec.Node> pickSpare(List<RingSpec.Node> candidates) {
        return pickAny(candidates.stream().filter(this::isSpare).toList());
    }

    private Optional<RingSpec.Node> pickAny(List<RingSpec.Node> candidates) {
        return candidates.isEmpty() ? Optional.empty() : Optional.of(random.pick(candidates));
    }

    private boolean isSpare(RingSpec.Node node) {
        var datacenter = node.location().datacenter();
        long localMemberCount = membersIn(datacenter);
        var rules = scenario.profile().operations().rules();
        boolean keepsSystemReplicas = !rules.checksReplicationFactor()
                || rules.systemKeyspaces().stream()
                        .allMatch(
                                system -> members.size() > system.replication().replicationFactor());
        // A scenario cannot change the seed lists, and a node needs a seed to start.
        boolean keepsSeed = scenario.ring().nodes().stream()
                .limit(RingDesign.SEEDS)
                .anyMatch(seed -> !seed.equals(node) && members.contains(seed));
        boolean keepsMajority = deadNodes.isEmpty() || survivorsWithout(node.node()) > deadNodes.size();
        return keepsSystemReplicas
                && keepsSeed
                && keepsMajority
                && replications.stream()
                        .allMatch(replication -> localMemberCount > replication.replicationFactor(datacenter));
    }

    /** Counts the other initial members that have neither left nor died. A node that is to join may not have joined in time. */
    private long survivorsWithout(NodeId other) {
        return scenario.ring().nodes().stream()
                .filter(node -> members.contains(node)
                        && !deadNodes.contains(node.node())
                        && !node.node().equals(other))
                .count();
    }

    private long membersIn(String datacenter) {
        return members.stream()
                .filter(node -> node.location().datacenter().equals(datacenter))
                .count();
    }
}
