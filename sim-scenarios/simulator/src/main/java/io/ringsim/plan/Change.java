package io.ringsim.plan;

import io.ringsim.balance.Topology;
import io.ringsim.history.OperationFacts;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.ModelOverride;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.MetricCondition;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.setup.MembershipKind;
import io.ringsim.storage.sized.TableShape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The change that a {@code plan} command asks about, expressed as a scenario that can be simulated. The timeline begins
 * with the steps that recreate the ring's present state, continues with the steps of the change, and may end with
 * cleanups.
 *
 * @param firstStepIndex the timeline index of the first step that the command asks about
 * @param cleanupCount the number of steps at the end of the timeline that clean up after the change
 */
public record Change(String name, Kind kind, Scenario scenario, int firstStepIndex, int cleanupCount) {
    /** The pause between steps. Within it, gossip settles and dead nodes are marked down. */
    private static final Duration PAUSE = Duration.ofMinutes(2);

    private static final Step.At BEGINNING = new Step.At(Duration.ZERO);

    /** The name of the steps that recreate the operations in progress. */
    private static final Optional<String> IN_PROGRESS = Optional.of("in-progress");

    /**
     * A ring with more nodes {@linkplain #isLarge is large}. Simulating its gossip, or one cleanup after another, would
     * take most of the time that a plan needs.
     */
    private static final int SMALL_RING_NODES_MAX = 24;

    /** The virtual time that a change may take, unless it is a scenario's own timeline. */
    private static final Duration VIRTUAL_TIME_MAX = Duration.ofDays(3_650);

    /** Creates a change without cleanups. */
    public Change(String name, Kind kind, Scenario scenario, int firstStepIndex) {
        this(name, kind, scenario, firstStepIndex, /* cleanupCount= */ 0);
    }

    /** How the steps of the scenario relate to the command. */
    public enum Kind {
        /** One operation. The other steps only lead to the state in which it starts. */
        OPERATION,
        /** Steps that an operator runs one after another, stopping at the first failure, and then a cleanup. */
        SEQUENCE,
        /** A scenario's own timeline. */
        TIMELINE
    }

    /**
     * Returns a change of one operation. If the timeline already schedules this operation for a later time, the action
     * replaces the action of that step. Otherwise the operation starts from the ring's {@linkplain #presentStateOf
     * present state}.
     */
    public static Change operation(Scenario base, OperatorAction action) {
        if (action instanceof OperatorAction.Requested force
                && force.isForcedRemoval()
                && base.model().tuning().operations().topologyProtocol() == TopologyProtocol.GOSSIP) {
            return forcedRemoval(base, force);
        }
        var existingStep = base.findStep(action.name(), action.node());
        if (existingStep.isPresent() && !existingStep.get().start().equals(BEGINNING)) {
            var steps = new ArrayList<>(base.timeline());
            int index = steps.indexOf(existingStep.get());
            steps.set(index, existingStep.get().with(action));
            return new Change(action.name(), Kind.OPERATION, base.withTimeline(steps), index);
        }
        var steps = new ArrayList<>(presentStateOf(base).timeline());
        steps.removeIf(step -> OperatorAction.matches(step, action.name(), action.node()));
        if (action instanceof OperatorAction.Replace) {
            // The operator stops a joining node before it becomes a replacement.
            steps.removeIf(step -> step.action() instanceof OperatorAction.Bootstrap join
                    && join.node().equals(action.node()));
        }
        // A new operation starts just after the operations in progress, which start at PAUSE.
        Duration start = existingStep.isPresent() ? PAUSE : PAUSE.plusSeconds(10);
        steps.add(new Step(new Step.At(start), action));
        return new Change(action.name(), Kind.OPERATION, withOnlySteps(base, steps), steps.size() - 1);
    }

    /**
     * Returns a removal that is forced before it streams, unless the timeline forces it already. Cassandra can only force
     * a removal that is running.
     */
    private static Change forcedRemoval(Scenario base, OperatorAction.Requested force) {
        var removal = operation(base, new OperatorAction.Requested(new RemoveNode(force.node()), force.by()));
        var steps = new ArrayList<>(removal.scenario.timeline());
        if (steps.stream()
                .anyMatch(step -> step.action() instanceof OperatorAction other
                        && other.isForcedRemoval()
                        && other.node().equals(force.node()))) {
            return removal;
        }
        var start = new Step.With(Step.PREVIOUS, Duration.ofSeconds(1), Optional.empty());
        steps.add(removal.firstStepIndex + 1, new Step(start, force));
        return removal.withScenario(removal.scenario.withTimeline(steps));
    }

    /** Returns a change whose actions run one after another, once the operations in progress have ended. */
    public static Change sequence(String name, Scenario base, List<? extends Step.Action> actions) {
        Scenario present = presentStateOf(base);
        return new Change(
                name,
                Kind.SEQUENCE,
                withOnlySteps(base, followedBy(present, actions).timeline()),
                present.timeline().size());
    }

    private static Scenario followedBy(Scenario scenario, List<? extends Step.Action> actions) {
        var steps = new ArrayList<>(scenario.timeline());
        for (var action : actions) {
            boolean isFirst = steps.isEmpty() || steps.get(steps.size() - 1).action() instanceof Fault;
            steps.add(new Step(
                    isFirst ? new Step.At(PAUSE) : new Step.After(Step.PREVIOUS, PAUSE, Optional.empty()), action));
        }
        return scenario.withTimeline(steps);
    }

    /** Returns the scenario with only the steps that describe its present state: dead nodes and operations in progress. */
    public static Scenario presentStateOf(Scenario base) {
        var steps = new ArrayList<Step>();
        var datacenters = base.ring().datacenters();
        for (var datacenter : datacenters) {
            // The clients of a running cluster have already left a datacenter that is down.
            var nodes = datacenter.nodes().stream().map(RingSpec.Node::node).toList();
            if (datacenters.size() > 1
                    && !nodes.isEmpty()
                    && base.initiallyDownNodes().containsAll(nodes)) {
                moveOfClients(base, datacenter.name()).ifPresent(move -> steps.add(new Step(BEGINNING, move)));
            }
        }
        base.initiallyDownNodes().forEach(node -> steps.add(crash(node)));
        for (Step step : base.timeline()) {
            boolean isInProgress = step.start().equals(BEGINNING) && step.action() instanceof OperatorAction;
            if (isInProgress) {
                steps.add(new Step(new Step.At(PAUSE), step.action(), Optional.empty(), IN_PROGRESS, false));
            }
        }
        return withOnlySteps(base, steps);
    }

    /** Returns the steps that recreate the joins in progress, and precede the change. */
    List<Step> joinsInProgress() {
        return scenario.timeline().subList(0, firstStepIndex).stream()
                .filter(step -> step.name().equals(IN_PROGRESS) && step.action() instanceof OperatorAction.Bootstrap)
                .toList();
    }

    /** Returns the step that moves the declared traffic out of a datacenter, or empty if there is no such traffic. */
    public static Optional<Step.Action> moveOfClients(Scenario base, String datacenter) {
        return KeyspaceSpec.trafficOf(base.keyspaces()).isEmpty()
                ? Optional.empty()
                : Optional.of(new ClientStep.Move(Optional.empty(), Optional.of(datacenter), Optional.empty()));
    }

    private static Scenario withOnlySteps(Scenario base, List<Step> steps) {
        return withFewerSteps(base, steps).withExpect(List.of()).withWorkloads(List.of());
    }

    /**
     * Returns the scenario with only the given steps. An omitted step may have added a node, so the disk capacities and
     * overrides of nodes that no longer exist are removed from the model.
     */
    private static Scenario withFewerSteps(Scenario base, List<Step> steps) {
        var reducedScenario = base.withTimeline(steps);
        var removedNodes = new TreeSet<>(base.nodes());
        reducedScenario.nodes().forEach(removedNodes::remove);
        var disk = base.model().disk();
        var capacities = new TreeMap<>(disk.capacities());
        capacities.keySet().removeAll(removedNodes);
        var overrides = new ArrayList<ModelOverride>();
        for (var override : base.model().overrides()) {
            var targets = new ArrayList<>(override.targets());
            removedNodes.forEach(node -> targets.remove(node.value()));
            if (!targets.isEmpty()) {
                overrides.add(new ModelOverride(targets, override.isLink(), override.change()));
            }
        }
        return reducedScenario.withModel(base.model()
                .withOverrides(overrides)
                .withDisk(new Model.Disk(disk.read(), disk.write(), disk.capacity(), capacities)));
    }

    /** Returns the topology that the operations in progress lead to, if they complete. */
    public static Topology settledTopology(Scenario base) {
        var ring = ScenarioRing.of(presentStateOf(base), base.seed());
        var topology = new Topology(ring.design().ring(), ring.design().keyspaces(), base.initiallyDownNodes());
        for (var step : presentStateOf(base).timeline()) {
            if (step.action() instanceof OperatorAction action
                    && action.request(ring.joiners()).isPresent()) {
                topology = topology.after(
                        action.request(ring.joiners()).get(),
                        ring.joiners().getOrDefault(action.node(), List.of()),
                        ring.settings().operations().rules());
            }
        }
        return topology;
    }

    /** Returns the scenario in which the nodes are down from the beginning. */
    public static Scenario withNodesDown(Scenario base, List<NodeId> nodes) {
        var crashes = nodes.stream()
                .distinct()
                .filter(node -> !base.initiallyDownNodes().contains(node))
                .map(Change::crash);
        return base.withTimeline(
                Stream.concat(crashes, base.timeline().stream()).toList());
    }

    private static Step crash(NodeId node) {
        return new Step(BEGINNING, new Crash(node, Optional.empty()));
    }

    /** Returns the change on a ring whose members have the given tokens, with another seed. */
    Change withTokensAndSeed(TokenRing ring, long seed) {
        return withScenario(withMemberTokens(scenario, ring).withSeed(seed));
    }

    /** Returns the scenario with explicit tokens for the members, and for the bootstraps that are in progress. */
    static Scenario withPresentTokens(Scenario base, TokenRing ring, Map<NodeId, List<Token>> joiners) {
        var steps = new ArrayList<>(base.timeline());
        steps.replaceAll(step ->
                step.start().equals(BEGINNING) && step.action() instanceof OperatorAction.Bootstrap join
                        ? step.with(new OperatorAction.Bootstrap(
                                join.node(),
                                join.location(),
                                join.numTokens(),
                                joiners.getOrDefault(join.node(), join.tokens()),
                                join.options()))
                        : step);
        return withMemberTokens(base, ring).withTimeline(steps);
    }

    private static Scenario withMemberTokens(Scenario scenario, TokenRing ring) {
        var tokens = new TreeMap<NodeId, List<Token>>();
        ring.members().forEach(member -> tokens.put(member.node(), member.tokens()));
        UnaryOperator<RingSpec.Node> withRingTokens = node -> new RingSpec.Node(
                node.node(), node.location(), node.numTokens(), tokens.getOrDefault(node.node(), node.tokens()));
        return scenario.withRing(scenario.ring().mapNodes(ring.partitioner(), withRingTokens));
    }

    public Change withScenario(Scenario other) {
        return new Change(name, kind, other, firstStepIndex, cleanupCount);
    }

    /** Returns the change with another action for the step that the command asks about. */
    Change withSubject(OperatorAction action) {
        var steps = new ArrayList<>(scenario.timeline());
        steps.set(firstStepIndex, steps.get(firstStepIndex).with(action));
        return withScenario(scenario.withTimeline(steps));
    }

    /** Returns the change without the given steps. Steps are compared by identity, because two steps can be equal. */
    @SuppressWarnings("ReferenceEquality")
    Change withoutSteps(List<Step> omitted) {
        Predicate<Step> isKept = step -> omitted.stream().noneMatch(other -> other == step);
        var steps = scenario.timeline();
        int keptFirstStepIndex =
                (int) steps.subList(0, firstStepIndex).stream().filter(isKept).count();
        return new Change(
                name,
                kind,
                withFewerSteps(scenario, steps.stream().filter(isKept).toList()),
                keptFirstStepIndex,
                cleanupCount);
    }

    /** Returns the change in which rewriting rows has the cost at one end of its range. */
    Change withRewriteCost(RewriteCost cost) {
        UnaryOperator<KeyspaceSpec.Table> withCost =
                table -> table.withShape(table.shape().withRewriteCost(cost.costOf(table.shape())));
        var keyspaces = scenario.keyspaces().stream()
                .map(keyspace -> keyspace.mapTables(withCost))
                .toList();
        var limits = scenario.limits();
        // Slower rewriting must not make the simulation reach its time limit.
        Duration timeLimit = limits.virtual().multipliedBy((long) Math.ceil(cost.costOf(TableShape.DEFAULTS)));
        return withScenario(
                scenario.withKeyspaces(keyspaces).withLimits(limits.withTimeAndEvents(timeLimit, limits.events())));
    }

    /**
     * Returns the change as a valid scenario without the parts that a plan does not need.
     *
     * @param notes receives a sentence for each simplification
     */
    Change simplify(Consumer<String> notes) {
        var simplifiedScenario = scenario.withExpect(List.of()).withRing(ringWithNewRacks());
        if (kind != Kind.TIMELINE) {
            simplifiedScenario = simplifiedScenario.withLimits(scenario.limits()
                    .withTimeAndEvents(VIRTUAL_TIME_MAX, scenario.limits().events()));
        }
        boolean needsClients = scenario.timeline().stream()
                .anyMatch(step -> step.action() instanceof ClientStep
                        || step.start().guard().orElse(null) instanceof MetricCondition);
        if (!needsClients && !scenario.workloads().isEmpty()) {
            notes.accept("a plan leaves out the scenario's workloads and expectations; ringsim run has them");
            simplifiedScenario = simplifiedScenario.withWorkloads(List.of());
        }
        boolean isGossipTooSlow = isLarge() && scenario.membership() == MembershipKind.GOSSIP;
        if (kind != Kind.TIMELINE && isGossipTooSlow) {
            notes.accept("the ring has more than " + SMALL_RING_NODES_MAX
                    + " nodes, so a model of the membership stands in for gossip");
            simplifiedScenario = simplifiedScenario.withMembership(MembershipKind.CLUSTER);
        }
        return withScenario(simplifiedScenario);
    }

    boolean isLarge() {
        return scenario.nodes().size() > SMALL_RING_NODES_MAX;
    }

    /** Returns the ring with the racks and datacenters of the joining nodes added, as a valid scenario requires. */
    private RingSpec ringWithNewRacks() {
        var datacenters = new LinkedHashMap<String, RingSpec.Datacenter>();
        scenario.ring().datacenters().forEach(dc -> datacenters.put(dc.name(), dc));
        for (var place : scenario.locations().values()) {
            var datacenter = datacenters.computeIfAbsent(place.datacenter(), this::emptyDatacenter);
            var racks = new LinkedHashSet<>(datacenter.racks());
            racks.add(place.rack());
            datacenters.put(
                    datacenter.name(),
                    new RingSpec.Datacenter(
                            datacenter.name(), List.copyOf(racks), datacenter.numTokens(), datacenter.nodes()));
        }
        return scenario.ring().withDatacenters(List.copyOf(datacenters.values()));
    }

    private RingSpec.Datacenter emptyDatacenter(String datacenter) {
        return new RingSpec.Datacenter(
                datacenter, List.of(), scenario.ring().datacenters().get(0).numTokens(), List.of());
    }

    /**
     * Returns the change, followed by a cleanup of each of the nodes.
     *
     * @param last the operation that has ended last
     * @param now the current virtual time, at which no operation is running or pending
     */
    Change withCleanup(List<NodeId> nodes, OperationFacts last, Duration now) {
        var steps = new ArrayList<>(scenario.timeline());
        boolean hasFinalStepJustEnded = last.step().equals(Optional.of(steps.get(steps.size() - 1)))
                && last.operation().endedAt().equals(Optional.of(now));
        Step.Start start = hasFinalStepJustEnded
                ? new Step.After(Step.PREVIOUS, PAUSE, Optional.empty())
                : new Step.At(Duration.ofSeconds(now.plus(PAUSE).toSeconds()));
        for (NodeId node : nodes) {
            steps.add(new Step(start, new OperatorAction.Requested(new Cleanup(node))));
            start = isLarge()
                    ? new Step.With(Step.PREVIOUS, Duration.ZERO, Optional.empty())
                    : new Step.After(Step.PREVIOUS, Duration.ZERO, Optional.empty());
        }
        return new Change(name, kind, scenario.withTimeline(steps), firstStepIndex, nodes.size());
    }

    /** Returns whether a step is one of the final cleanups. It compares by identity, because two steps can be equal. */
    @SuppressWarnings("ReferenceEquality")
    boolean isCleanup(Step step) {
        var steps = scenario.timeline();
        return steps.subList(steps.size() - cleanupCount, steps.size()).stream().anyMatch(cleanup -> cleanup == step);
    }

    /** Returns whether a step is the one operation that the command asks about. */
    boolean isSubject(Step step) {
        return kind == Kind.OPERATION && step.equals(scenario.timeline().get(firstStepIndex));
    }

    /** Returns whether the operator starts no further step after this one has ended. */
    boolean isEndedBy(Step step, boolean hasSucceeded) {
        if (kind == Kind.SEQUENCE) {
            return !hasSucceeded;
        }
        boolean isRetried = !hasSucceeded && step.retry().isPresent();
        return isSubject(step) && !isRetried;
    }

    /**
     * Returns whether the outcome can depend on how long the steps take. That is the case if the timeline injects a
     * fault, if a step does not wait for the end of the previous step, or if there is client traffic. The crashes of
     * nodes that are down from the beginning do not count as faults.
     */
    boolean dependsOnTiming() {
        boolean isFirst = true;
        for (var step : scenario.timeline()) {
            boolean isInitialCrash = step.node().map(Change::crash).equals(Optional.of(step));
            if (isInitialCrash) {
                continue;
            }
            boolean followsPrevious = step.start() instanceof Step.After after
                    && after.step().equals(Step.PREVIOUS)
                    && after.guard().isEmpty();
            boolean mayOverlap = !isFirst && !followsPrevious;
            if (step.action() instanceof Fault || mayOverlap) {
                return true;
            }
            isFirst = false;
        }
        return scenario.hasBackgroundTraffic() || !scenario.workloads().isEmpty();
    }

    /** Returns whether a joining node's tokens depend on the seed. */
    public boolean hasRandomTokens() {
        return scenario.model().plugins().hasRandomTokens(scenario.profile())
                && scenario.bootstraps().stream()
                        .anyMatch(joining -> joining.tokens().isEmpty());
    }
}
