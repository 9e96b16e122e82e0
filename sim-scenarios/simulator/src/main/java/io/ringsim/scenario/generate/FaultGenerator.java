package io.ringsim.scenario.generate;

import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.RandomSteps.Pace;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.FaultDraw;
import io.ringsim.scenario.fault.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Generates the random faults of a run: a subset of the kinds, their frequency and their maximum duration. A ring is
 * most vulnerable during and just after an operation, so many faults are placed there, and half of those target the
 * operation's node. A run without a fixed pace also gets the faults of {@link LastingFaultGenerator} and
 * {@link ProbeFaultGenerator}.
 *
 * <p>The order of the random draws determines the timeline of each seed.
 */
final class FaultGenerator {
    /** An operation that does not sleep for the ring delay is likely to be running for this fraction of the period. */
    private static final int WINDOWS_PER_SPAN = 10;

    /**
     * The window after an operation's start in which faults are placed, in ring delays. A node waits for the ring delay
     * before it streams.
     */
    private static final int RING_DELAYS_PER_WINDOW = 4;

    private static final int MAX_MEAN_FAULTS = 10;

    /** The probability of a run without faults. Stricter checks apply to such a run. */
    private static final double NO_FAULT_PROBABILITY = 0.1;

    private static final double DURING_OPERATION_PROBABILITY = 0.5;
    private static final double OPERATED_NODE_PROBABILITY = 0.5;

    /**
     * The kinds that replace a share of the generated faults, from random numbers of their own. Adding a kind here leaves
     * the other faults of a seed as they are, so that seeds which once found a bug keep their timelines.
     */
    private static final List<String> SUBSTITUTES = List.of("bandwidth", "reset");

    /** The kinds of fault in one run, and the source of the random numbers for the substitutes. */
    private record Kinds(List<String> regular, List<String> substitutes, Randomness substituteRandom) {}

    /** The start of a fault and, if the fault is aimed at an operation, the operation's node. */
    private record Placement(Duration start, Optional<NodeId> operatedNode) {}

    private final Scenario scenario;
    private final Randomness random;

    FaultGenerator(Scenario scenario, Randomness random) {
        this.scenario = scenario;
        this.random = random;
    }

    /** Generates the fault steps. */
    List<Step> generate(RandomSteps settings) {
        if (settings.pace().isPresent()) {
            return generateTimedFaults(settings);
        }
        if (random.withProbability(NO_FAULT_PROBABILITY)) {
            return List.of();
        }

        var lastingFaults = new LastingFaultGenerator(scenario, settings, random);
        var steps = new ArrayList<>(generateTimedFaults(settings));
        steps.addAll(lastingFaults.generateOutages());
        steps.addAll(lastingFaults.generateDelays());
        steps.addAll(new ProbeFaultGenerator(scenario, settings, random).generate());
        steps.addAll(lastingFaults.generateHandoffLosses());
        return steps;
    }

    /** Generates faults that arrive as a Poisson process, and moves some of them to the times of operations. */
    private List<Step> generateTimedFaults(RandomSteps settings) {
        var kinds = pickKinds(settings);
        double meanGapMillis = settings.pace()
                .map(pace -> (double) pace.every().toMillis())
                .orElseGet(() -> (double) settings.span().toMillis() / (1 + random.nextInt(MAX_MEAN_FAULTS)));
        var shortest = settings.pace().map(Pace::shortest).orElse(Pace.MIN_DURATION);
        var longest = settings.pace()
                .map(Pace::longest)
                .orElseGet(() -> FaultChoices.duration(Pace.MIN_DURATION, settings.span(), random));

        var steps = new ArrayList<Step>();
        var arrival = nextArrival(settings.from(), meanGapMillis);
        while (leavesTimeForFault(arrival, settings)) {
            var placement = pickPlacement(arrival, settings);
            var timeLeft = settings.until().minus(placement.start());
            var maxDuration = min(longest, timeLeft);
            var duration = FaultChoices.duration(min(shortest, maxDuration), maxDuration, random);
            generateFault(kinds, placement, duration, timeLeft).ifPresent(steps::add);
            arrival = nextArrival(arrival, meanGapMillis);
        }
        return steps;
    }

    private Kinds pickKinds(RandomSteps settings) {
        var regularKinds = settings.kinds().stream()
                .filter(kind -> !SUBSTITUTES.contains(kind))
                .toList();
        var chosenKinds = FaultChoices.subset(regularKinds.isEmpty() ? settings.kinds() : regularKinds, random);

        var substituteRandom = random.fork("substitutes");
        var substitutes = new ArrayList<String>();
        for (var kind : settings.kinds()) {
            boolean canSubstitute = SUBSTITUTES.contains(kind) && !regularKinds.isEmpty();
            if (canSubstitute && substituteRandom.nextBoolean()) {
                substitutes.add(kind);
            }
        }
        return new Kinds(chosenKinds, substitutes, substituteRandom);
    }

    private Optional<Step> generateFault(Kinds kinds, Placement placement, Duration duration, Duration timeLeft) {
        // The regular fault is generated even if a substitute replaces it, so that the later draws stay the same.
        var fault = Faults.generate(random.pick(kinds.regular()), draw(placement, duration, timeLeft, random));

        var substitutes = kinds.substitutes();
        var substituteRandom = kinds.substituteRandom();
        int choice =
                substituteRandom.nextInt(substitutes.size() + kinds.regular().size());
        if (choice < substitutes.size()) {
            fault = Faults.generate(substitutes.get(choice), draw(placement, duration, timeLeft, substituteRandom));
        }
        return fault.map(action -> new Step(new Step.At(placement.start()), action));
    }

    private FaultDraw draw(Placement placement, Duration duration, Duration timeLeft, Randomness source) {
        boolean isAimed = placement.operatedNode().isPresent() && source.withProbability(OPERATED_NODE_PROBABILITY);
        Optional<NodeId> target = isAimed ? placement.operatedNode() : Optional.empty();
        return new FaultDraw(scenario, placement.start(), duration, timeLeft, target, source);
    }

    private Duration nextArrival(Duration previous, double meanGapMillis) {
        return previous.plusMillis((long) (meanGapMillis * random.nextExponential()));
    }

    private Placement pickPlacement(Duration arrival, RandomSteps settings) {
        var atArrival = new Placement(arrival, Optional.empty());
        var timedOperations = scenario.timeline().stream()
                .filter(step -> step.action() instanceof OperatorAction && step.start() instanceof Step.At)
                .toList();
        if (!random.withProbability(DURING_OPERATION_PROBABILITY) || timedOperations.isEmpty()) {
            return atArrival;
        }

        var placement = placeDuring(random.pick(timedOperations), settings);
        boolean isInPeriod =
                placement.start().compareTo(settings.from()) >= 0 && leavesTimeForFault(placement.start(), settings);
        return isInPeriod ? placement : atArrival;
    }

    /** Picks a time at which the operation is likely to be streaming, or its node to be in one of its states. */
    private Placement placeDuring(Step operation, RandomSteps settings) {
        var operationSettings = scenario.model().tuning().operations();
        var window = operationSettings.topologyProtocol() == TopologyProtocol.LOG
                ? settings.span().dividedBy(WINDOWS_PER_SPAN)
                : operationSettings
                        .ringDelay()
                        .plus(operationSettings.gossipSettleWait())
                        .multipliedBy(RING_DELAYS_PER_WINDOW);
        var operationStart = operation.start().earliest();
        var timeInWindow = RandomChoices.between(operationStart, operationStart.plus(window), random);

        var visit = NodeStage.pick(List.of(operation), operationSettings, random);
        boolean isAimedAtStage = visit.isPresent() && random.nextBoolean();
        return new Placement(isAimedAtStage ? visit.orElseThrow().at() : timeInWindow, operation.node());
    }

    private static boolean leavesTimeForFault(Duration start, RandomSteps settings) {
        return settings.until().minus(start).compareTo(Pace.MIN_DURATION) > 0;
    }

    private static Duration min(Duration first, Duration second) {
        return first.compareTo(second) < 0 ? first : second;
    }
}
