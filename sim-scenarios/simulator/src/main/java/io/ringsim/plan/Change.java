package io.ringsim.plan;

import io.ringsim.balance.Topology;
import io.ringsim.history.OperationFacts;
import io.ringsim.operation.Cleanup;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The subject of a {@code plan} command, as a scenario.
 *
 * @param first the timeline index of the first step that the command asks about
 * @param cleanups the number of steps at the end of the timeline that clean up after the change
 */
public record Change(String name, Kind kind, Scenario scenario, int first, int cleanups) {
    /** The pause between steps. Within it, gossip settles and dead nodes are marked down. */
    private static final Duration PAUSE = Duration.ofMinutes(2);

    private static final Step.At BEGINNING = new Step.At(Duration.ZERO);

    /** In a ring with more nodes, gossip and one cleanup after another would take most of a plan's time. */
    private static final int SMALL_RING = 24;

    /** The virtual time that a change may take, unless it is a scenario's own timeline. */
    private static final Duration TIME_MAX = Duration.ofDays(3_650);

    /** Creates a change without cleanups. */
    public Change(String name, Kind kind, Scenario scenario, int first) {
        this(name, kind, scenario, first, 0);
    }

    public enum Kind {
        /** One operation. The other steps only lead to the state in which it starts. */
        OPERATION,
        /** Steps that an operator runs one after another, stopping at the first failure, and then a cleanup. */
        SEQUENCE,
        /** A scenario's own timeline. */
        TIMELINE
    }

    /** Returns an operation that takes the place of its step in the timeline or, without such a step, starts now. */
    public static Change operation(Scenario base, OperatorAction action) {
        var existingStep = base.step(action.name(), action.node());
        if (existingStep.isPresent() && !existingStep.get().start().equals(BEGINNING)) {
            var steps = new ArrayList<>(base.timeline());
            int index = steps.indexOf(existingStep.get());
            steps.set(index, existingStep.get().with(action));
            return new Change(action.name(), Kind.OPERATION, base.withTimeline(steps), index);
        }
        var steps = new ArrayList<>(present(base).timeline());
        steps.removeIf(step -> OperatorAction.matches(step, action.name(), action.node()));
        steps.add(new Step(new Step.At(existingStep.isPresent() ? PAUSE : PAUSE.plusSeconds(10)), action));
        return new Change(action.name(), Kind.OPERATION, withOnly(base, steps), steps.size() - 1);
    }

    /** Returns steps that start once the operations in progress have ended. */
    public static Change sequence(String name, Scenario base, List<? extends OperatorAction> actions) {
        Scenario present = present(base);
        return new Change(
                name,
                Kind.SEQUENCE,
                withOnly(base, followedBy(present, actions).timeline()),
                present.timeline().size());
    }

    private static Scenario followedBy(Scenario scenario, List<? extends OperatorAction> actions) {
        var steps = new ArrayList<>(scenario.timeline());
        for (var action : actions) {
            boolean isFirst = steps.isEmpty() || steps.get(steps.size() - 1).action() instanceof Fault;
            steps.add(new Step(
                    isFirst ? new Step.At(PAUSE) : new Step.After(Step.PREVIOUS, PAUSE, Optional.empty()), action));
        }
        return scenario.withTimeline(steps);
    }

    /** Returns the scenario with only the steps that describe its present state: dead nodes and operations in progress. */
    public static Scenario present(Scenario base) {
        var steps = new ArrayList<Step>();
        base.initiallyDown().forEach(node -> steps.add(crash(node)));
        base.timeline().stream()
                .filter(step -> step.start().equals(BEGINNING) && step.action() instanceof OperatorAction)
                .forEach(step -> steps.add(new Step(
                        new Step.At(PAUSE), step.action(), Optional.empty(), Optional.of("in-progress"), false)));
        return withOnly(base, steps);
    }

    private static Scenario withOnly(Scenario base, List<Step> steps) {
        return withFewerSteps(base, steps).withExpect(List.of()).withWorkloads(List.of());
    }

    /** Returns a scenario whose model no longer names the nodes that only the omitted steps add. */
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
    public static Topology settled(Scenario base) {
        var ring = ScenarioRing.of(present(base), base.seed());
        var topology = new Topology(ring.design().ring(), ring.design().keyspaces(), base.initiallyDown());
        for (var step : present(base).timeline()) {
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
    public static Scenario withDown(Scenario base, List<NodeId> nodes) {
        var crashes = nodes.stream()
                .distinct()
                .filter(node -> !base.initiallyDown().contains(node))
                .map(Change::crash);
        return base.withTimeline(
                Stream.concat(crashes, base.timeline().stream()).toList());
    }

    private static Step crash(NodeId node) {
        return new Step(BEGINNING, new Crash(node, Optional.empty()));
    }

    /** Returns the change on a ring whose members have the given tokens, with another seed. */
    Change on(TokenRing ring, long seed) {
        var tokens = new TreeMap<NodeId, List<Token>>();
        ring.members().forEach(member -> tokens.put(member.node(), member.tokens()));
        UnaryOperator<RingSpec.Node> withRingTokens = node -> new RingSpec.Node(
                node.node(), node.location(), node.numTokens(), tokens.getOrDefault(node.node(), node.tokens()));
        return with(scenario.withRing(scenario.ring().mapNodes(ring.partitioner(), withRingTokens))
                .withSeed(seed));
    }

    public Change with(Scenario other) {
        return new Change(name, kind, other, first, cleanups);
    }

    /** Returns the change with another action for the step that the command asks about. */
    Change withSubject(OperatorAction action) {
        var steps = new ArrayList<>(scenario.timeline());
        steps.set(first, steps.get(first).with(action));
        return with(scenario.withTimeline(steps));
    }

    /** Returns the change without some of its steps. Other steps can be equal to them, so identity counts. */
    @SuppressWarnings("ReferenceEquality")
    Change without(List<Step> omitted) {
        Predicate<Step> isKept = step -> omitted.stream().noneMatch(other -> other == step);
        var steps = scenario.timeline();
        int position = (int) steps.subList(0, first).stream().filter(isKept).count();
        return new Change(
                name,
                kind,
                withFewerSteps(scenario, steps.stream().filter(isKept).toList()),
                position,
                cleanups);
    }

    /** Returns the change in which rewriting rows has the cost at one end of its range. */
    Change with(RewriteCost cost) {
        UnaryOperator<KeyspaceSpec.Table> withCost =
                table -> table.withShape(table.shape().withRewriteCost(cost.of(table.shape())));
        var keyspaces = scenario.keyspaces().stream()
                .map(keyspace -> keyspace.mapTables(withCost))
                .toList();
        var limits = scenario.limits();
        return with(scenario.withKeyspaces(keyspaces)
                .withLimits(limits.with(
                        limits.virtual().multipliedBy((long) Math.ceil(cost.of(TableShape.DEFAULTS))),
                        limits.events())));
    }

    /**
     * Returns the change as a valid scenario without the parts that a plan does not need.
     *
     * @param notes receives a sentence for each simplification
     */
    Change simplified(Consumer<String> notes) {
        var result = scenario.withExpect(List.of()).withRing(ringWithNewRacks());
        if (kind != Kind.TIMELINE) {
            result = result.withLimits(
                    scenario.limits().with(TIME_MAX, scenario.limits().events()));
        }
        boolean needsClients = scenario.timeline().stream()
                .anyMatch(step -> step.action() instanceof ClientStep
                        || step.start().guard().orElse(null) instanceof MetricCondition);
        if (!needsClients && !scenario.workloads().isEmpty()) {
            notes.accept("a plan leaves out the scenario's workloads and expectations; ringsim run has them");
            result = result.withWorkloads(List.of());
        }
        boolean isGossipTooSlow = isLarge() && scenario.membership() == MembershipKind.GOSSIP;
        if (kind != Kind.TIMELINE && isGossipTooSlow) {
            notes.accept("the ring has more than " + SMALL_RING
                    + " nodes, so a model of the membership stands in for gossip");
            result = result.withMembership(MembershipKind.CLUSTER);
        }
        return with(result);
    }

    boolean isLarge() {
        return scenario.nodes().size() > SMALL_RING;
    }

    /** A scenario file must declare the racks and datacenters of its joining nodes. */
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
     * @param now the time since which no operation is left
     */
    Change withCleanup(List<NodeId> nodes, OperationFacts last, Duration now) {
        var steps = new ArrayList<>(scenario.timeline());
        boolean isInOrder = last.step().equals(Optional.of(steps.get(steps.size() - 1)))
                && last.operation().ended().equals(Optional.of(now));
        Step.Start start = isInOrder
                ? new Step.After(Step.PREVIOUS, PAUSE, Optional.empty())
                : new Step.At(Duration.ofSeconds(now.plus(PAUSE).toSeconds()));
        for (NodeId node : nodes) {
            steps.add(new Step(start, new OperatorAction.Requested(new Cleanup(node))));
            start = isLarge()
                    ? new Step.With(Step.PREVIOUS, Duration.ZERO, Optional.empty())
                    : new Step.After(Step.PREVIOUS, Duration.ZERO, Optional.empty());
        }
        return new Change(name, kind, scenario.withTimeline(steps), first, nodes.size());
    }

    /** Returns whether a step is one of the final cleanups. An earlier step can be equal to one, so identity counts. */
    @SuppressWarnings("ReferenceEquality")
    boolean isCleanup(Step step) {
        var steps = scenario.timeline();
        return steps.subList(steps.size() - cleanups, steps.size()).stream().anyMatch(cleanup -> cleanup == step);
    }

    /** Returns whether a step is the one operation that the command asks about. */
    boolean isSubject(Step step) {
        return kind == Kind.OPERATION && step.equals(scenario.timeline().get(first));
    }

    /** Returns whether the operator starts no further step after this one has ended. */
    boolean endsWith(Step step, boolean hasSucceeded) {
        if (kind == Kind.SEQUENCE) {
            return !hasSucceeded;
        }
        boolean isRetried = !hasSucceeded && step.retry().isPresent();
        return isSubject(step) && !isRetried;
    }

    /**
     * Returns whether the outcome can depend on the durations of the steps: clients compete with them, or some step does
     * not wait for the end of the previous one. Nodes that are down throughout do not count.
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
            if (step.action() instanceof Fault || !(isFirst || followsPrevious)) {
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
