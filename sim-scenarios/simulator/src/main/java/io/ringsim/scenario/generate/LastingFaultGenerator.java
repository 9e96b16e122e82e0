package io.ringsim.scenario.generate;

import io.ringsim.operation.OperationKind;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.RandomSteps.Pace;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.FaultDraw;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.scenario.fault.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Generates the faults that last for a large part of the run, and leave most requests able to complete. */
final class LastingFaultGenerator {
    private static final double FULL_DISK_PROBABILITY = 0.2;
    private static final double BROKEN_LINK_PROBABILITY = 0.25;

    /** The steps of each protocol that a lasting fault can block. Dropped mutations make the replicas differ, so they count twice. */
    private static final List<List<Verb>> PROTOCOL_STEPS = List.of(
            List.of(Verb.MUTATION),
            List.of(Verb.MUTATION),
            List.of(Verb.METADATA_PROMISE, Verb.METADATA_PROPOSE, Verb.METADATA_ACCEPT, Verb.METADATA_COMMIT),
            List.of(
                    Verb.PAXOS_PROPOSE,
                    Verb.PAXOS_PROPOSE_RSP,
                    Verb.PAXOS_COMMIT,
                    Verb.BATCH_REMOVE,
                    Verb.MUTATION_RSP));

    /** The messages whose delay keeps requests and changes in flight for long enough to race with each other. */
    private static final List<List<Verb>> DELAYED_VERBS = List.of(
            List.of(Verb.MUTATION, Verb.MUTATION_RSP, Verb.BATCH_STORE, Verb.COUNTER_MUTATION),
            List.of(Verb.READ, Verb.READ_RSP, Verb.RANGE_SLICE, Verb.RANGE_RSP),
            List.of(Verb.PAXOS_PREPARE, Verb.PAXOS_PROPOSE, Verb.PAXOS_PROPOSE_RSP, Verb.PAXOS_COMMIT),
            List.of(Verb.METADATA_COMMIT, Verb.METADATA_FETCHED, Verb.METADATA_REACHED, Verb.CHUNK));

    private final Scenario scenario;
    private final RandomSteps settings;
    private final Randomness random;

    LastingFaultGenerator(Scenario scenario, RandomSteps settings, Randomness random) {
        this.scenario = scenario;
        this.settings = settings;
        this.random = random;
    }

    /** Generates blocked protocol steps, a broken link and a full disk. Each starts in the first third of the period. */
    List<Step> generateOutages() {
        var steps = new ArrayList<Step>();
        var third = settings.span().dividedBy(3);
        if (third.compareTo(Pace.MIN_DURATION) <= 0) {
            return steps;
        }
        var latestStart = settings.from().plus(third);

        for (var verbs : PROTOCOL_STEPS) {
            if (random.nextBoolean()) {
                var start = RandomChoices.between(settings.from(), latestStart, random);
                var duration = RandomChoices.between(third.dividedBy(3), third.multipliedBy(2), random);
                Faults.generateLasting(verbs, settings.kinds(), draw(start, duration, random))
                        .ifPresent(fault -> steps.add(new Step(new Step.At(start), fault)));
            }
        }

        var linkRandom = random.fork("link");
        if (settings.kinds().contains("partition") && linkRandom.withProbability(BROKEN_LINK_PROBABILITY)) {
            var start = RandomChoices.between(settings.from(), latestStart, linkRandom);
            steps.add(new Step(new Step.At(start), Faults.generateBrokenLink(draw(start, third, linkRandom))));
        }

        // A replica with a full disk serves reads, and rejects writes and read repairs.
        if (settings.kinds().contains("disk-full") && random.withProbability(FULL_DISK_PROBABILITY)) {
            var start = RandomChoices.between(settings.from(), latestStart, random);
            Faults.generate("disk-full", draw(start, third, random))
                    .ifPresent(fault -> steps.add(new Step(new Step.At(start), fault)));
        }
        return steps;
    }

    /** Generates delays of some types of message, for the whole period. */
    List<Step> generateDelays() {
        var steps = new ArrayList<Step>();
        for (var verbs : DELAYED_VERBS) {
            if (random.nextBoolean()) {
                wholePeriodFault("message-delay", verbs).ifPresent(steps::add);
            }
        }
        return steps;
    }

    /** Generates faults that give a leaving node hints, and keep it from transferring them. */
    List<Step> generateHandoffLosses() {
        var steps = new ArrayList<Step>();
        boolean hasDecommission = OperatorAction.kindsOf(scenario.timeline()).contains(OperationKind.DECOMMISSION);
        if (hasDecommission && random.nextBoolean()) {
            wholePeriodFault("message-loss", List.of(Verb.MUTATION)).ifPresent(steps::add);
            wholePeriodFault("message-loss", List.of(Verb.HINT)).ifPresent(steps::add);
        }
        return steps;
    }

    /** Generates a fault of the given kind, if the settings list that kind. */
    private Optional<Step> wholePeriodFault(String kind, List<Verb> verbs) {
        var kinds = settings.kinds().stream().filter(kind::equals).toList();
        return Faults.generateLasting(verbs, kinds, draw(settings.from(), settings.span(), random))
                .map(fault -> new Step(new Step.At(settings.from()), fault));
    }

    private FaultDraw draw(Duration start, Duration duration, Randomness source) {
        return new FaultDraw(scenario, start, duration, duration, Optional.empty(), source);
    }
}
