package io.ringsim.scenario.generate;

import static io.ringsim.operation.OperationKind.ALTER;
import static io.ringsim.operation.OperationKind.ASSASSINATE;
import static io.ringsim.operation.OperationKind.BOOTSTRAP;
import static io.ringsim.operation.OperationKind.CLEANUP;
import static io.ringsim.operation.OperationKind.DECOMMISSION;
import static io.ringsim.operation.OperationKind.FLUSH;
import static io.ringsim.operation.OperationKind.MOVE;
import static io.ringsim.operation.OperationKind.REBUILD;
import static io.ringsim.operation.OperationKind.REMOVE;
import static io.ringsim.operation.OperationKind.REPAIR;
import static io.ringsim.operation.OperationKind.REPLACE;
import static io.ringsim.operation.OperationKind.RESTART;

import io.ringsim.operation.OperationKind;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Generates the random operations of a run, in three phases:
 *
 * <ol>
 * <li>Topology changes at random times, which often overlap.
 * <li>Targeted operations, which are timed to hit a node in one {@link NodeStage} of an earlier change, whether or not
 * they make sense there.
 * <li>Maintenance, such as repairs and restarts.
 * </ol>
 *
 * <p>A rejected or failed operation is retried until it has succeeded, or its node is gone. The operations may kill
 * more nodes than the replication tolerates, but never a majority of the voters of the metadata log.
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

    /** The maximum number of operations that target a {@link NodeStage}. */
    private static final int MAX_TARGETED_OPERATIONS = 2;

    /** The probability of an operator's shortcut: a join without a bootstrap, or a forced removal. */
    private static final double SHORTCUT_PROBABILITY = 0.1;

    /** The probability that a run drops a datacenter, or has a factor above the number of nodes, if its ring allows that. */
    private static final double DRASTIC_ALTER_PROBABILITY = 0.2;

    /** The operations on a dead node. */
    private static final List<OperationKind> EVICTIONS = List.of(REPLACE, REMOVE, ASSASSINATE);

    /** The probability, for each kind of maintenance, that a run includes it. */
    private static final double MAINTENANCE_PROBABILITY = 0.4;

    /** The probability, for each node, that an included kind of maintenance runs on it. */
    private static final double MAINTAINED_NODE_PROBABILITY = 0.4;

    private static final List<String> REPAIR_FLAGS = List.of("primary_range", "sequential", "dc_parallel", "preview");
    private static final String REPLICATION_FACTOR_OPTION = "replication_factor";

    /** The probability that a change starts while the previous one is running, or shortly after its end. */
    private static final double OVERLAP_PROBABILITY = 0.7;

    /** The time that seed nodes need to form a new ring if they start together. */
    private static final Duration FOUNDING_TIME = Duration.ofSeconds(15);

    private final Scenario scenario;
    private final RandomSteps settings;
    private final Randomness random;

    private final PlannedRing ring;
    private final GeneratedSteps steps;

    OperationGenerator(Scenario scenario, RandomSteps settings, Randomness random) {
        this.scenario = scenario;
        this.settings = settings;
        this.random = random;
        this.steps = new GeneratedSteps(scenario, settings);
        this.ring = new PlannedRing(scenario);
    }

    /** Generates the operation steps. */
    List<Step> generate() {
        var kinds = settings.operations().stream().filter(KINDS::contains).toList();
        var changeKinds = new ArrayList<>(kinds);
        changeKinds.removeAll(MAINTENANCE);

        for (var at : pickChangeTimes()) {
            random.shuffle(changeKinds);
            addFirstPossibleChange(changeKinds, at);
        }
        addTargetedOperations(kinds, changeKinds);
        for (var kind : kinds) {
            if (MAINTENANCE.contains(kind) && random.withProbability(MAINTENANCE_PROBABILITY)) {
                addMaintenance(kind);
            }
        }
        if (kinds.contains(ALTER) && streamsToNewReplicas() && !usesWholeHosts()) {
            maybeAddDrasticAlter(random.fork("drastic alter"));
        }
        return steps.toList();
    }

    /**
     * Sometimes drops a datacenter from a keyspace, or raises its factor above the number of nodes. The other changes of the
     * run then add replicas to ranges, or remove replicas without a successor.
     */
    private void maybeAddDrasticAlter(Randomness choices) {
        if (scenario.keyspaces().isEmpty() || !choices.withProbability(DRASTIC_ALTER_PROBABILITY)) {
            return;
        }
        var keyspace = choices.pick(scenario.keyspaces());
        var options = keyspace.replication().options();
        var member = choices.pick(ring.members());
        var datacenter = member.location().datacenter();
        boolean isPerDatacenter = options.containsKey(datacenter);
        boolean drops = isPerDatacenter && ring.hasRedundantReplicasOutside(datacenter) && choices.nextBoolean();
        // A decommission would be refused for ever if it left fewer nodes than the factor.
        boolean mayRaise =
                (isPerDatacenter || options.containsKey(REPLICATION_FACTOR_OPTION)) && !steps.hasDecommission();
        if (drops || mayRaise) {
            long nodeCount = scenario.ring().nodes().stream()
                    .filter(node ->
                            !isPerDatacenter || node.location().datacenter().equals(datacenter))
                    .count();
            var factor = Long.toString(drops ? 0 : nodeCount + 1);
            steps.addRetried(
                    RandomChoices.pickTime(settings.from(), settings.until(), choices),
                    alter(member.node(), keyspace, datacenter, factor));
        }
    }

    private OperatorAction alter(NodeId node, KeyspaceSpec keyspace, String datacenter, String factor) {
        return keyspace.replication().options().containsKey(datacenter)
                ? steps.request(
                        ALTER, node, "keyspace", keyspace.name(), REPLICATION_FACTOR_OPTION, factor, "dc", datacenter)
                : steps.request(ALTER, node, "keyspace", keyspace.name(), REPLICATION_FACTOR_OPTION, factor);
    }

    /** Tries the kinds in order, until one of them adds a step. */
    private void addFirstPossibleChange(List<OperationKind> changeKinds, Duration at) {
        int stepCount = steps.toList().size();
        for (var kind : changeKinds) {
            maybeAddChange(kind, at, Optional.empty());
            if (steps.toList().size() > stepCount) {
                return;
            }
        }
    }

    private void addTargetedOperations(List<OperationKind> kinds, List<OperationKind> changeKinds) {
        int count = random.nextInt(MAX_TARGETED_OPERATIONS + 1);
        if (usesWholeHosts() || kinds.isEmpty()) {
            return;
        }
        for (int i = 0; i < count; i++) {
            var kind = random.pick(changeKinds.isEmpty() || random.nextBoolean() ? kinds : changeKinds);
            NodeStage.pickVisit(steps.toList(), scenario.model().tuning().operations(), random)
                    .ifPresent(visit -> maybeAddTargetedOperation(kind, visit));
        }
    }

    /**
     * Returns whether the scenario runs whole hosts with real Akka Cluster. Such a scenario gets no targeted operations
     * and no operator's shortcuts, and at most one of its hosts dies.
     */
    private boolean usesWholeHosts() {
        return scenario.membership() == MembershipKind.AKKA_CLUSTER;
    }

    /**
     * Adds an operation at a time when its node is likely to be in a certain stage. Adds nothing if the kind of
     * operation cannot be generated for that node.
     */
    private void maybeAddTargetedOperation(OperationKind kind, NodeStage.Visit visit) {
        var node = visit.node();
        var member = ring.members().stream()
                .filter(candidate -> candidate.node().equals(node))
                .findFirst();
        if (member.isEmpty() && !visit.stage().isDeparting()) {
            return; // The node is planned to depart later, and another operation could prevent that.
        }
        if (MAINTENANCE.contains(kind)) {
            maybeAddMaintenanceOn(kind, visit.at(), node);
        } else if (member.isPresent()) {
            maybeAddChange(kind, visit.at(), member);
        } else {
            maybeAddChangeOfDepartingNode(kind, visit);
        }
    }

    /** Adds a topology change of a node that an earlier change takes out of the planned ring. */
    private void maybeAddChangeOfDepartingNode(OperationKind kind, NodeStage.Visit visit) {
        var node = visit.node();
        if (kind == ALTER) {
            maybeAddAlter(visit.at(), node);
        } else if (kind == MOVE) {
            addMove(visit.at(), node);
        } else if (kind == DECOMMISSION || (ring.isDead(node) && kind == REMOVE)) {
            addForProcess(visit.at(), node, id -> steps.request(kind, id));
        } else if (EVICTIONS.contains(kind) && mayDie(node, visit.at())) {
            addEviction(kind == REPLACE ? REMOVE : kind, addPermanentCrash(node, visit.at()), node);
        }
    }

    /**
     * Returns whether a cleanup may delete data that its node has just received. Cassandra does so if the node's view
     * of the ring is stale, which takes a fault. Before 3.11, it does so even with a current view.
     */
    private boolean mayCleanUpGainedRanges() {
        var rules = scenario.model().tuning().operations().rules();
        boolean mayBeStale = scenario.faults().isPresent() && !rules.has(Improvement.CLEANUP_CONFIRMS_VIEW);
        return mayBeStale || !rules.checksPendingRangesForCleanup();
    }

    /** Returns the start times of the topology changes, in order. */
    private List<Duration> pickChangeTimes() {
        var times = new ArrayList<Duration>();
        for (int remaining = 1 + random.nextInt(MAX_TOPOLOGY_CHANGES); remaining > 0; remaining--) {
            var at = RandomChoices.pickTime(settings.from(), settings.until(), random);
            if (!times.isEmpty() && random.withProbability(OVERLAP_PROBABILITY)) {
                var overlappingTime = times.get(times.size() - 1)
                        .plus(FaultChoices.duration(Duration.ofMillis(1), steps.retryDelay(), random));
                at = Collections.min(List.of(overlappingTime, settings.until()));
            }
            times.add(at);
        }
        Collections.sort(times);
        return times;
    }

    /** Schedules an operation on a random subset of the nodes that are members throughout the run. */
    private void addMaintenance(OperationKind kind) {
        for (var node : scenario.ring().nodes()) {
            if (ring.members().contains(node) && random.withProbability(MAINTAINED_NODE_PROBABILITY)) {
                maybeAddMaintenanceOn(
                        kind, RandomChoices.pickTime(settings.from(), settings.until(), random), node.node());
            }
        }
    }

    /** Adds the operation, unless it is a cleanup that could lose data or a rebuild that could have no source. */
    private void maybeAddMaintenanceOn(OperationKind kind, Duration at, NodeId node) {
        boolean isUnsafeCleanup = kind == CLEANUP && mayCleanUpGainedRanges() && steps.hasTopologyChange();
        boolean lacksRebuildSource = kind == REBUILD && !ring.hasRedundantReplicas();
        if (isUnsafeCleanup || lacksRebuildSource) {
            return;
        }
        var downtime = RandomChoices.pickTime(Duration.ZERO, steps.retryDelay(), random);
        addForProcess(at, node, id -> switch (kind) {
            case RESTART -> new OperatorAction.DrainAndRestart(id, downtime);
            case REPAIR ->
                random.nextBoolean()
                        ? steps.request(kind, id)
                        : steps.request(kind, id, random.pick(REPAIR_FLAGS), "true");
            default -> steps.request(kind, id);
        });
    }

    /** Returns whether a step of the timeline decommissions or crashes the node. */
    static boolean leavesOrCrashes(Scenario scenario, NodeId node) {
        return scenario.timeline().stream()
                .anyMatch(step -> OperatorAction.matches(step, DECOMMISSION, node)
                        || (step.action() instanceof Crash crash
                                && crash.nodes().contains(node)));
    }

    /**
     * Adds a change of the replication factor of a random keyspace, unless the keyspace is not replicated to the chosen
     * datacenter, or the factor would become 1 without streaming.
     */
    private void maybeAddAlter(Duration at, NodeId node) {
        if (scenario.keyspaces().isEmpty()) {
            return;
        }
        var keyspace = random.pick(scenario.keyspaces());
        var datacenter = random.pick(ring.members()).location().datacenter();
        var options = new TreeMap<>(keyspace.replication().options());
        boolean hasFactorPerDatacenter = options.containsKey(datacenter);
        // A higher factor is the riskier change, because former replicas regain their ranges.
        int higherFactor = PlannedRing.strategyOf(keyspace.replication()).replicationFactor(datacenter) + 1;
        var factor = Long.toString(Math.min(
                random.pick(
                        streamsToNewReplicas()
                                ? List.of(1, 2, 3, higherFactor, higherFactor)
                                : List.of(2, 3, higherFactor, higherFactor)),
                ring.countMembersIn(datacenter)));
        String option = hasFactorPerDatacenter ? datacenter : REPLICATION_FACTOR_OPTION;
        // A host that replaces itself erases its disk, and could have all replicas after the change.
        boolean mayEraseAllReplicas =
                Integer.parseInt(factor) <= scenario.ring().hosting().nodesPerHost() && steps.hasSelfReplacement();
        if ((factor.equals("1") && !streamsToNewReplicas()) || mayEraseAllReplicas || !options.containsKey(option)) {
            return;
        }

        options.put(option, factor);
        ring.addReplication(new KeyspaceSpec.Replication(keyspace.replication().className(), options));
        steps.addRetried(at, alter(node, keyspace, datacenter, factor));
    }

    private String randomToken() {
        return scenario.ring().partitioner().randomToken(random).toString();
    }

    /** Adds a topology change of the given member, or of a random one. Adds nothing if the ring does not allow the change. */
    private void maybeAddChange(OperationKind kind, Duration at, Optional<RingSpec.Node> subject) {
        var candidates = subject.map(List::of).orElseGet(ring::members);
        switch (kind) {
            case BOOTSTRAP -> addBootstrap(at);
            case DECOMMISSION -> pickSpare(candidates).ifPresent(node -> addDecommission(at, node));
            case MOVE ->
                pickAny(candidates).filter(node -> node.numTokens() == 1).ifPresent(node -> addMove(at, node.node()));
            case ALTER -> pickAny(candidates).ifPresent(node -> maybeAddAlter(at, node.node()));
            case REPLACE ->
                pickAny(candidates)
                        .filter(node -> mayDie(node.node(), at))
                        .ifPresent(dead -> maybeAddReplacement(at, dead));
            case REMOVE, ASSASSINATE ->
                pickSpare(candidates)
                        .filter(node -> mayDie(node.node(), at))
                        .ifPresent(dead -> addCrashAndEviction(kind, at, dead));
            default -> throw new IllegalArgumentException("unsupported random operation: " + kind);
        }
    }

    private void addDecommission(Duration at, RingSpec.Node member) {
        ring.removeMember(member);
        addForProcess(at, member.node(), id -> steps.request(DECOMMISSION, id));
    }

    private void addMove(Duration at, NodeId node) {
        addForProcess(at, node, id -> steps.request(MOVE, id, "token", randomToken()));
    }

    private void addCrashAndEviction(OperationKind kind, Duration at, RingSpec.Node member) {
        ring.removeMember(member);
        addEviction(kind, addPermanentCrash(member.node(), at), member.node());
    }

    private void addBootstrap(Duration at) {
        var datacenter = random.pick(scenario.ring().datacenters());
        var location = new Location(datacenter.name(), random.pick(ring.racksForNewProcess(datacenter)));
        var node = new RingSpec.Node(ring.addProcess(), location, datacenter.numTokens(), List.of());
        ring.addMember(node);
        boolean mayTokensCollide = !scenario.profile().has(Improvement.DISTINCT_TOKENS)
                && scenario.model().plugins().usesCassandraAllocator(scenario.profile())
                && steps.toList().stream().anyMatch(step -> step.action() instanceof OperatorAction.Bootstrap);
        int count = node.numTokens();
        boolean maySkipStreaming = !usesWholeHosts() && settings.operations().contains(REPAIR);
        boolean streams = !(maySkipStreaming && random.withProbability(SHORTCUT_PROBABILITY));
        addForProcess(
                at,
                node.node(),
                id -> new OperatorAction.Bootstrap(
                        id, location, count, mayTokensCollide ? randomTokens(count) : List.of(), streams));
    }

    /**
     * Returns random tokens for {@code initial_token}. They avoid CASSANDRA-16364, in which nodes that join at the same
     * time are allocated the same tokens.
     */
    private List<Token> randomTokens(int count) {
        var tokens = new TreeSet<Token>();
        while (tokens.size() < count) {
            tokens.add(scenario.ring().partitioner().randomToken(random));
        }
        return List.copyOf(tokens);
    }

    /**
     * Returns whether the node may be crashed permanently: it is not dead yet, no step would start it again, and the
     * other voters would keep their majority. A whole host must also be the first to die, have no operation, and belong
     * to a ring that has already formed.
     */
    private boolean mayDie(NodeId node, Duration at) {
        boolean mayReturn = steps.toList().stream()
                .anyMatch(step ->
                        OperatorAction.matches(step, RESTART, node) || OperatorAction.matches(step, REPLACE, node));
        if (mayReturn || ring.isDead(node)) {
            return false;
        }
        boolean isSafeForHosts = !ring.hasDeadNodes() && !steps.isOperated(node) && !mayBeFounding(at);
        return ring.keepsMajorityAfterDeathOf(node) && (isSafeForHosts || !usesWholeHosts());
    }

    /**
     * Adds a permanent crash of a node, and returns a random later time at which the operator reacts. A node that has
     * an operation also loses its disk, which ends the retries of that operation.
     */
    private Duration addPermanentCrash(NodeId node, Duration at) {
        ring.markDead(node);
        var kind = steps.isOperated(node) ? Crash.Kind.LOSE_DISK : Crash.Kind.CRASH;
        steps.addCrash(at, new Crash(kind, ring.processOf(node), /* restartAfter= */ Optional.empty()));
        return RandomChoices.pickTime(at, at.plus(settings.span()), random);
    }

    /** Adds a removal or an assassination of a dead node. Some removals are forced after the ring delay. */
    private void addEviction(OperationKind kind, Duration at, NodeId dead) {
        if (mayLackSources(dead)) {
            var forcedAt = at;
            if (kind != REMOVE && usesWholeHosts()) {
                // Only the run can tell whether the host has too many replicas of a range for an assassination.
                addForProcess(at, dead, id -> steps.request(kind, id));
                forcedAt = at.plus(scenario.model().ringDelay());
            }
            addForProcess(forcedAt, dead, this::forcedRemoval);
            return;
        }
        addForProcess(at, dead, id -> steps.request(kind, id));
        if (kind == REMOVE && !usesWholeHosts() && random.withProbability(SHORTCUT_PROBABILITY)) {
            addForProcess(at.plus(scenario.model().ringDelay()), dead, this::forcedRemoval);
        }
    }

    private OperatorAction forcedRemoval(NodeId dead) {
        return steps.request(REMOVE, dead, "force", "true");
    }

    /** Returns whether another replica of a dead node's ranges may be dead too, for which an unforced operation would wait. */
    private boolean mayLackSources(NodeId dead) {
        return streamsToNewReplicas()
                && (ring.countDeadNodes() > 1 || ring.processOf(dead).size() > 1);
    }

    private boolean streamsToNewReplicas() {
        return scenario.model().tuning().operations().topologyProtocol() == TopologyProtocol.LOG;
    }

    /**
     * Adds the crash of a member and its replacement. The replacement may fail because the member has not joined yet,
     * the new node is in another rack, or the sources are dead too. In those cases a removal of the member is added as
     * a fallback, and if a removal is not possible either, nothing is added. Only the run can tell whether a host has
     * a quorum of a range; {@link io.ringsim.scenario.DocumentedLoss} expects the refusal to replace such a host.
     */
    private void maybeAddReplacement(Duration at, RingSpec.Node dead) {
        var location = dead.location();
        boolean canFallBackToRemoval =
                ring.isSpare(dead) && !usesWholeHosts() && settings.operations().contains(REMOVE);
        if (canFallBackToRemoval && scenario.profile().has(Improvement.REPLACEMENT_KEEPS_REPLICAS)) {
            // This profile refuses a replacement that would change the replicas, so any location may be tried.
            location = random.pick(scenario.ring().nodes()).location();
        }
        boolean isCertainToSucceed =
                location.equals(dead.location()) && !steps.isOperated(dead.node()) && !ring.hasDeadNodes();
        if (!isCertainToSucceed && !canFallBackToRemoval) {
            return;
        }
        ring.removeMember(dead);
        var replaceTime = addPermanentCrash(dead.node(), at);
        // A replacement of itself erases the disk, which no replication factor survives if it has all replicas.
        boolean keepsName = isCertainToSucceed && random.nextBoolean() && !ring.mayHaveAllReplicasOnOneHost();
        var firstNode = keepsName ? dead.node() : ring.addProcess();
        var successor = new RingSpec.Node(firstNode, location, dead.numTokens(), dead.tokens());

        // Each node of the new process replaces the node at the same position in the dead process.
        List<NodeId> deadProcess = ring.processOf(dead.node());
        List<NodeId> newProcess = ring.processOf(firstNode);
        // A host that has erased its disk cannot be started again after a refusal.
        boolean awaitsRefusal = usesWholeHosts() && !keepsName;
        addForProcess(
                replaceTime,
                firstNode,
                id -> new OperatorAction.Replace(
                        id,
                        deadProcess.get(newProcess.indexOf(id)),
                        successor.location(),
                        awaitsRefusal ? ring.countDeadNodes() > 1 : mayLackSources(dead.node())));
        if (isCertainToSucceed) {
            ring.addMember(successor);
        } else {
            addEviction(
                    REMOVE,
                    replaceTime.plus(scenario.model().tuning().operations().replaceDelay()),
                    dead.node());
        }
    }

    /**
     * Returns whether the seed nodes may still be forming the ring at the given time. The ring never forms if a seed
     * dies before then. If the seeds start one by one, faults can delay them indefinitely.
     */
    private boolean mayBeFounding(Duration at) {
        boolean hasLateStart = scenario.timeline().stream()
                .anyMatch(
                        step -> step.action() instanceof Start && !step.start().equals(new Step.At(Duration.ZERO)));
        return scenario.ring().hosting().isFounding() && (at.compareTo(FOUNDING_TIME) < 0 || hasLateStart);
    }

    /** Adds an operation for each node in the process of the given one. */
    private void addForProcess(Duration at, NodeId firstNode, Function<NodeId, OperatorAction> operation) {
        ring.processOf(firstNode).forEach(node -> steps.addRetried(at, operation.apply(node)));
    }

    /** Picks a node without which enough nodes remain for the replicas. */
    private Optional<RingSpec.Node> pickSpare(List<RingSpec.Node> candidates) {
        return pickAny(candidates.stream().filter(ring::isSpare).toList());
    }

    private Optional<RingSpec.Node> pickAny(List<RingSpec.Node> candidates) {
        return candidates.isEmpty() ? Optional.empty() : Optional.of(random.pick(candidates));
    }
}
