package io.ringsim.scenario.generate;

import io.ringsim.operation.OperationKind;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.DocumentedLoss;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Limits;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.StepOrder;
import io.ringsim.scenario.fault.Start;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Expands the random parts of a scenario into one configuration and explicit timeline steps. */
public final class ScenarioGenerator {
    /** The latest start of a seed, if the seeds start at random times. */
    private static final Duration STAGGER_MAX = Duration.ofSeconds(30);

    private ScenarioGenerator() {}

    /** Returns the concrete scenario for the seed. A scenario without random parts is returned unchanged. */
    public static Scenario of(Scenario written, long seed) {
        var scenario = ConfigurationGenerator.of(written, seed);
        boolean hasRandomSteps =
                written.operations().isPresent() || written.faults().isPresent();
        boolean seeksBugs = hasRandomSteps || !written.drawn().isEmpty();
        var generated = withRandomSteps(seeksBugs ? tunedForBugSearch(scenario) : scenario, Randomness.of(seed));
        return hasRandomSteps
                ? withDocumentedLoss(generated, written.operations().isPresent())
                : generated;
    }

    /** Random steps can destroy every copy of a write, as two power losses before an fsync do. That is no bug. */
    private static Scenario withDocumentedLoss(Scenario scenario, boolean mayLoseNodes) {
        boolean hasWrites = !scenario.workloads().isEmpty()
                || !CqlStep.of(scenario.timeline()).isEmpty();
        if (!(hasWrites || mayLoseNodes) || scenario.expect().contains(new DocumentedLoss())) {
            return scenario;
        }
        var expectations = new ArrayList<>(scenario.expect());
        expectations.add(new DocumentedLoss());
        return scenario.withExpect(expectations);
    }

    private static Scenario withRandomSteps(Scenario scenario, Randomness random) {
        var generated = new ArrayList<>(foundingSteps(scenario, random.fork("founding")));
        if (scenario.operations().isPresent()) {
            // Each generator sees the steps of the earlier ones.
            var settings = scenario.operations().get();
            generated.addAll(
                    new OperationGenerator(withSteps(scenario, generated), settings, random.fork("drawn operations"))
                            .generate());
            if (settings.kinds().contains(StatementGenerator.KIND)) {
                generated.addAll(new StatementGenerator(withSteps(scenario, generated), random.fork("statements"))
                        .generate(settings));
            }
            if (settings.operations().contains(OperationKind.SNAPSHOT)) {
                generated.addAll(
                        new OperationGenerator(withSteps(scenario, generated), settings, random.fork("snapshots"))
                                .generateSnapshots());
            }
        }

        var operated = withSteps(scenario, generated);
        var faults = scenario.faults()
                .map(new FaultGenerator(operated, random.fork("drawn faults"))::generate)
                .orElse(List.of());
        return withSteps(operated, faults).withRandomSteps(Optional.empty(), Optional.empty());
    }

    /** Starts the hosts that found the ring, unless a step does: at once, or in half of the runs with random faults, one by one. */
    private static List<Step> foundingSteps(Scenario scenario, Randomness random) {
        var ring = scenario.ring();
        if (!ring.hosting().isFounding()) {
            return List.of();
        }
        var seeds = scenario.processes()
                .firstNodes(ring.nodes().stream().map(RingSpec.Node::node).toList());
        boolean isStaggered = scenario.faults().isPresent() && random.nextBoolean();
        var steps = new ArrayList<Step>();
        for (var seed : seeds) {
            if (!isStartedFirst(seed, scenario)) {
                var time = isStaggered ? RandomChoices.between(Duration.ZERO, STAGGER_MAX, random) : Duration.ZERO;
                steps.add(new Step(new Step.At(time), new Start(seed)));
            }
        }
        return steps;
    }

    /** Returns whether a step starts a seed before any step stops it. */
    private static boolean isStartedFirst(NodeId seed, Scenario scenario) {
        var order = new StepOrder(scenario.timeline());
        var process = scenario.processes().sharedWith(seed);
        return IntStream.range(0, scenario.timeline().size())
                .boxed()
                .sorted(Comparator.comparing(index -> order.earliestStart(index).orElseThrow()))
                .map(index -> scenario.timeline().get(index).action())
                .filter(action -> action instanceof Fault fault
                        && (fault.crashed().contains(seed) || !Collections.disjoint(fault.restarted(), process)))
                .findFirst()
                .filter(Start.class::isInstance)
                .isPresent();
    }

    private static Scenario withSteps(Scenario scenario, List<Step> generated) {
        var steps = new ArrayList<>(scenario.timeline());
        generated.stream()
                .sorted(Comparator.comparing(step -> step.start().earliest()))
                .forEach(steps::add);
        return scenario.withTimeline(steps);
    }

    /** Clients send every request, and the run is not extended for metrics that nothing judges. */
    private static Scenario tunedForBugSearch(Scenario scenario) {
        var limits = scenario.limits();
        boolean keepsLimit = !scenario.hasBackgroundTraffic()
                || !limits.after().equals(Limits.DEFAULTS.after())
                || scenario.expect().stream().anyMatch(Expectation::isOfMetric);
        return scenario.withModel(scenario.model().withoutSampling())
                .withLimits(keepsLimit ? limits : new Limits(limits.virtual(), limits.events(), Duration.ZERO));
    }
}
