package io.ringsim.scenario.generate;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.FaultDraw;
import io.ringsim.scenario.fault.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Generates the random faults of a run: a subset of the kinds, their frequency and their maximum duration. A ring is
 * most vulnerable during and just after an operation, so many faults are placed there, and half of those target the
 * operation's node.
 */
final class FaultGenerator {
    /** The time in which an operation that does not sleep for the ring delay is likely to be running. */
    private static final Duration WINDOW_WITHOUT_DELAY = Duration.ofSeconds(5);

    private static final int MAX_MEAN_FAULTS = 10;
    /** The probability of a run without faults. Stricter checks apply to such a run. */
    private static final double NO_FAULT_PROBABILITY = 0.15;

    private static final double DURING_OPERATIONS = 0.5;
    /**
     * The window after an operation's start in which faults are placed, in ring delays. A node waits for the ring delay
     * before it streams.
     */
    private static final int DELAYS = 4;

    private static final Duration SHORTEST = RandomSteps.Pace.MIN_DURATION;

    /**
     * The kinds that replace a share of the generated faults, from random numbers of their own. Adding a kind here leaves
     * the other faults of a seed as they are, so that seeds which once found a bug keep their timelines.
     */
    private static final List<String> SUBSTITUTES = List.of("bandwidth", "reset");

    /** A time during or shortly after an operation, and the operation's node. */
    private record During(Duration moment, NodeId node) {}

    private final Scenario scenario;
    private final Randomness random;

    FaultGenerator(Scenario scenario, Randomness random) {
        this.scenario = scenario;
        this.random = random;
    }

    /** Generates the fault steps. */
    List<Step> generate(RandomSteps settings) {
        if (settings.pace().isEmpty() && random.withProbability(NO_FAULT_PROBABILITY)) {
            return List.of();
        }
        var regular = settings.kinds().stream()
                .filter(kind -> !SUBSTITUTES.contains(kind))
                .toList();
        var kinds = FaultChoices.subset(regular.isEmpty() ? settings.kinds() : regular, random);
        var substitution = random.fork("substitutes");
        var substitutes = settings.kinds().stream()
                .filter(kind -> SUBSTITUTES.contains(kind) && !regular.isEmpty() && substitution.nextBoolean())
                .toList();
        var span = settings.until().minus(settings.from());
        double gap = settings.pace()
                .map(pace -> (double) pace.every().toMillis())
                .orElseGet(() -> (double) span.toMillis() / (1 + random.nextInt(MAX_MEAN_FAULTS)));
        var shortest = settings.pace().map(RandomSteps.Pace::shortest).orElse(SHORTEST);
        var longest = settings.pace()
                .map(RandomSteps.Pace::longest)
                .orElseGet(() -> FaultChoices.duration(SHORTEST, span, random));
        var steps = new ArrayList<Step>();
        var at = settings.from();
        while (true) {
            at = at.plusMillis((long) (gap * random.nextExponential()));
            if (settings.until().minus(at).compareTo(SHORTEST) <= 0) {
                return steps;
            }
            var during =
                    random.withProbability(DURING_OPERATIONS) ? duringOperation(settings) : Optional.<During>empty();
            var begin = during.map(During::moment).orElse(at);
            var left = settings.until().minus(begin);
            var max = longest.compareTo(left) < 0 ? longest : left;
            var duration = FaultChoices.duration(shortest.compareTo(max) < 0 ? shortest : max, max, random);
            Function<Randomness, FaultDraw> faultDraw =
                    source -> new FaultDraw(scenario, begin, duration, left, during.map(During::node), source);
            var fault = Faults.generate(random.pick(kinds), faultDraw.apply(random));
            int choice = substitution.nextInt(substitutes.size() + kinds.size());
            if (choice < substitutes.size()) {
                fault = Faults.generate(substitutes.get(choice), faultDraw.apply(substitution));
            }
            fault.ifPresent(action -> steps.add(new Step(new Step.At(begin), action)));
        }
    }

    /** Picks a time at which an operation is likely to be streaming or about to stream. */
    private Optional<During> duringOperation(RandomSteps settings) {
        var begins = scenario.timeline().stream()
                .filter(step -> step.action() instanceof OperatorAction && step.start() instanceof Step.At)
                .toList();
        if (begins.isEmpty()) {
            return Optional.empty();
        }
        var operation = random.pick(begins);
        var begin = ((Step.At) operation.start()).time();
        var window = scenario.model().tuning().operations().isTopologyLogged()
                ? WINDOW_WITHOUT_DELAY
                : scenario.model().ringDelay().multipliedBy(DELAYS);
        var moment = RandomChoices.between(begin, begin.plus(window), random);
        return Optional.of(new During(moment, ((OperatorAction) operation.action()).node()))
                .filter(any -> any.moment().compareTo(settings.from()) >= 0)
                .filter(any -> settings.until().minus(any.moment()).compareTo(SHORTEST) > 0);
    }
}
