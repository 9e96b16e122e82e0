package io.ringsim.forecast;

import io.ringsim.plan.Topology;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.scenario.plan.TimelinePlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The subject of a {@code plan} command, as a scenario.
 *
 * @param first the timeline index of the first step that the command asks about
 */
public record Change(String name, Kind kind, Scenario scenario, int first) {
    /** The pause between steps. Within it, gossip settles and dead nodes are marked down. */
    private static final Duration PAUSE = Duration.ofMinutes(2);

    private static final Step.At BEGINNING = new Step.At(Duration.ZERO);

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
        var own = base.step(action.name(), action.node());
        if (own.isPresent() && !own.get().start().equals(BEGINNING)) {
            var steps = new ArrayList<>(base.timeline());
            int index = steps.indexOf(own.get());
            steps.set(index, own.get().with(action));
            return new Change(action.name(), Kind.OPERATION, base.withTimeline(steps), index);
        }
        var steps = new ArrayList<>(present(base).timeline());
        steps.removeIf(step -> OperatorAction.matches(step, action.name(), action.node()));
        steps.add(new Step(new Step.At(own.isPresent() ? PAUSE : PAUSE.plusSeconds(10)), action));
        return new Change(action.name(), Kind.OPERATION, present(base).withTimeline(steps), steps.size() - 1);
    }

    /** Returns steps that start once the operations in progress have ended. */
    public static Change sequence(String name, Scenario base, List<? extends OperatorAction> actions) {
        Scenario present = present(base);
        return new Change(
                name,
                Kind.SEQUENCE,
                followedBy(present, actions),
                present.timeline().size());
    }

    static Scenario followedBy(Scenario scenario, List<? extends OperatorAction> actions) {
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
        return base.withTimeline(steps).withExpect(List.of()).withWorkloads(List.of());
    }

    /** Returns the topology once the operations in progress have ended. */
    public static Topology settled(Scenario base) {
        return TimelinePlan.of(present(base), base.seed()).end().topology();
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

    /** Returns the change on a ring whose members have the given tokens. */
    Change on(TokenRing ring) {
        var tokens = new TreeMap<NodeId, List<Token>>();
        ring.members().forEach(member -> tokens.put(member.node(), member.tokens()));
        UnaryOperator<RingSpec.Node> placed = node -> new RingSpec.Node(
                node.node(), node.location(), node.numTokens(), tokens.getOrDefault(node.node(), node.tokens()));
        return with(scenario.withRing(scenario.ring().mapNodes(ring.partitioner(), placed)));
    }

    public Change with(Scenario other) {
        return new Change(name, kind, other, first);
    }

    public TimelinePlan plan(long seed) {
        return switch (kind) {
            case OPERATION -> TimelinePlan.until(scenario, seed, step -> step.index() == first);
            case SEQUENCE ->
                TimelinePlan.until(
                        scenario, seed, step -> !step.plan().verdict().works());
            case TIMELINE -> TimelinePlan.of(scenario, seed);
        };
    }

    /** Returns the planned steps that the command reports. A step that never starts is explained by the steps before it. */
    public List<TimelinePlan.Entry> reported(TimelinePlan plan) {
        var own = plan.steps().stream().filter(step -> step.index() == first).toList();
        return kind == Kind.OPERATION && !own.isEmpty() ? own : plan.steps();
    }

    /** Returns whether a joining node's tokens depend on the seed. */
    public boolean hasRandomTokens() {
        return scenario.model().plugins().hasRandomTokens(scenario.profile())
                && scenario.bootstraps().stream()
                        .anyMatch(joining -> joining.tokens().isEmpty());
    }
}
