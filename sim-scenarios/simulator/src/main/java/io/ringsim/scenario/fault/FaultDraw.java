package io.ringsim.scenario.fault;

import io.ringsim.operation.OperationKind;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.StepOrder;
import io.ringsim.setup.MembershipKind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Picks the target and severity of a random fault. */
public final class FaultDraw {
    private static final double RATE_MIN = 0.001;
    private static final double RATE_MAX = 0.5;
    private static final double SINGLE_CRASH_PROBABILITY = 0.6;

    private final Scenario scenario;
    private final Duration duration;
    private final Duration maxDuration;
    private final Optional<NodeId> target;
    private final Randomness random;
    private final List<NodeId> nodes;

    /**
     * Creates the source of random values for one fault.
     *
     * @param duration the duration chosen for the fault
     * @param maxDuration the maximum duration that fits into the fault window
     * @param target the node to target, if the fault can
     */
    public FaultDraw(
            Scenario scenario,
            Duration at,
            Duration duration,
            Duration maxDuration,
            Optional<NodeId> target,
            Randomness random) {
        this.scenario = scenario;
        this.duration = duration;
        this.maxDuration = maxDuration;
        this.target = target;
        this.random = random;
        var liveNodes = liveNodesAt(scenario, at);
        // A link needs two ends, even if one of them is dead.
        this.nodes = scenario.processes().firstNodes(liveNodes.size() < 2 ? scenario.nodes() : liveNodes);
    }

    /** Returns the nodes, without those that have crashed for good by the given time. */
    private static List<NodeId> liveNodesAt(Scenario scenario, Duration time) {
        var liveNodes = new ArrayList<>(scenario.nodes());
        var steps = new StepOrder(scenario.timeline()).withKnownTimes();
        for (var step : steps) {
            boolean hasStarted = step.start() instanceof Step.At at && at.time().compareTo(time) <= 0;
            if (hasStarted
                    && step.action() instanceof Crash crash
                    && crash.restartAfter().isEmpty()) {
                crash.nodes().stream()
                        .filter(node -> !isBroughtBack(node, steps))
                        .forEach(liveNodes::remove);
            }
        }
        return liveNodes;
    }

    private static boolean isBroughtBack(NodeId node, List<Step> steps) {
        return steps.stream()
                .anyMatch(step -> OperatorAction.matches(step, OperationKind.REPLACE, node)
                        || step.action().equals(new Start(node)));
    }

    MembershipKind membership() {
        return scenario.membership();
    }

    <T> T pick(List<T> choices) {
        return random.pick(choices);
    }

    Duration time() {
        return duration;
    }

    Optional<Duration> duration() {
        return Optional.of(duration);
    }

    /** Returns the maximum duration, for a fault that would have no effect if it were short. */
    Optional<Duration> maxDuration() {
        return Optional.of(maxDuration);
    }

    boolean hasRows() {
        return scenario.keyspaces().stream()
                .anyMatch(keyspace -> !keyspace.rowTables().isEmpty());
    }

    Model.Disk disk(NodeId node) {
        return scenario.model().of(node, scenario.locations().get(node)).disk();
    }

    NodeId node() {
        return shuffledNodes().get(0);
    }

    /** Returns all nodes in random order. The target comes first. */
    private List<NodeId> shuffledNodes() {
        var shuffledNodes = new ArrayList<>(nodes);
        random.shuffle(shuffledNodes);
        if (target.isPresent() && shuffledNodes.contains(target.get())) {
            shuffledNodes.remove(target.get());
            shuffledNodes.add(0, target.get());
        }
        return shuffledNodes;
    }

    /**
     * Picks one or more nodes to crash and restart. Excludes nodes that the timeline crashes permanently, removes or
     * replaces.
     */
    List<NodeId> nodesToCrash() {
        var candidates = shuffledNodes();
        candidates.removeIf(this::staysDead);
        int count = candidates.isEmpty() || random.withProbability(SINGLE_CRASH_PROBABILITY)
                ? 1
                : 1 + random.nextInt(candidates.size());
        return scenario.processes().sharedWith(candidates.subList(0, Math.min(count, candidates.size())));
    }

    private boolean staysDead(NodeId node) {
        return scenario.timeline().stream().anyMatch(step -> leavesDead(step.action(), node));
    }

    private static boolean leavesDead(Step.Action action, NodeId node) {
        if (action instanceof Crash crash) {
            return crash.restartAfter().isEmpty() && crash.nodes().contains(node);
        }
        return action instanceof OperatorAction.Requested requested
                && requested.request().dead().equals(Optional.of(node));
    }

    /** Picks the links between two random groups of nodes, sometimes in one direction only. */
    Links links() {
        var split = FaultChoices.split(shuffledNodes(), random);
        return new Links(
                List.of(
                        scenario.processes().sharedWith(split.some()),
                        scenario.processes().sharedWith(split.others())),
                split.isOneWay());
    }

    /** Picks the link between two processes. */
    Links link() {
        var ends = shuffledNodes();
        return new Links(
                List.of(
                        scenario.processes().sharedWith(ends.get(0)),
                        scenario.processes().sharedWith(ends.get(1))),
                false);
    }

    /** Picks a type of message that the scenario sends. Returns empty if none is suitable. */
    Optional<Verb> verb(Predicate<Verb> isSuitable) {
        var verbs = Verb.randomTargets(scenario).stream().filter(isSuitable).toList();
        return verbs.isEmpty() ? Optional.empty() : Optional.of(random.pick(verbs));
    }

    Links nodeOrLinks() {
        return nextBoolean() ? new Links(List.of(scenario.processes().sharedWith(node())), false) : links();
    }

    Links linksOrAll() {
        return nextBoolean() ? Links.ALL : links();
    }

    /** Returns true or false with equal probability. */
    boolean nextBoolean() {
        return random.withProbability(0.5);
    }

    /** Picks the fraction of affected messages from a log-uniform distribution. */
    double rate() {
        return between(RATE_MIN, RATE_MAX);
    }

    /** Picks a value from a log-uniform distribution, rounded to two significant digits. */
    double between(double min, double max) {
        double value = FaultChoices.logUniform(min, max, random);
        return new BigDecimal(value).round(new MathContext(2)).doubleValue();
    }
}
