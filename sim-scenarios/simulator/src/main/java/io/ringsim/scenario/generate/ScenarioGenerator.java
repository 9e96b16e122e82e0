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
import io.ringsim.scenario.fault.BitRot;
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
    /** The latest start time of a seed node, if the seed nodes start one by one. */
    private static final Duration STAGGER_MAX = Duration.ofSeconds(30);

    private ScenarioGenerator() {}

    /** Returns the concrete scenario for the seed. A scenario without random parts is returned unchanged. */
    public static Scenario generate(Scenario template, long seed) {
        var scenario = ConfigurationGenerator.generate(template, seed);
        boolean hasRandomSteps =
                template.operations().isPresent() || template.faults().isPresent();
        boolean seeksBugs = hasRandomSteps || !template.drawn().isEmpty();
        var generated = withRandomSteps(seeksBugs ? tuneForBugSearch(scenario) : scenario, Randomness.of(seed));
        boolean mayLoseCopies = template.operations().isPresent()
                || template.faults()
                        .filter(faults -> faults.kinds().contains(BitRot.NAME))
                        .isPresent();
        return hasRandomSteps ? withDocumentedLoss(generated, mayLoseCopies) : generated;
    }

    /**
     * Adds the expectation {@link DocumentedLoss} if the scenario writes data or may lose nodes or files. Random steps can
     * destroy every copy of a write without any bug, for example with two power losses before an fsync.
     */
    private static Scenario withDocumentedLoss(Scenario scenario, boolean mayLoseCopies) {
        boolean hasWrites = !scenario.workloads().isEmpty()
                || !CqlStep.statementsOf(scenario.timeline()).isEmpty();
        boolean mayLoseData = hasWrites || mayLoseCopies;
        if (!mayLoseData || scenario.expect().contains(new DocumentedLoss())) {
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
                        new SnapshotGenerator(withSteps(scenario, generated), settings, random.fork("snapshots"))
                                .generate());
            }
        }

        var withOperations = withSteps(scenario, generated);
        var faultRandom = random.fork("drawn faults");
        List<Step> faults = scenario.faults()
                .flatMap(settings -> settings.filterKinds(kind -> !kind.equals(BitRot.NAME)))
                .map(settings -> new FaultGenerator(withOperations, settings, faultRandom).generate())
                .orElse(List.of());
        var withFaults = withSteps(withOperations, faults);
        var withBitRot = scenario.faults()
                .map(settings -> BitRotGenerator.addTo(withFaults, settings, random.fork("bit rot")))
                .orElse(withFaults);
        var withAbsence = AbsenceGenerator.appliesTo(scenario)
                ? AbsenceGenerator.addTo(withBitRot, scenario.faults().orElseThrow(), random.fork("absence"))
                : withBitRot;
        var withReturns = scenario.operations()
                .map(settings -> ReturnGenerator.addTo(
                        withAbsence, scenario.timeline().size(), settings, random.fork("returns")))
                .orElse(withAbsence);
        return withReturns.withRandomSteps(Optional.empty(), Optional.empty());
    }

    /**
     * Returns the steps that start the seed hosts of a ring that forms during the run, except for hosts that the
     * timeline already starts. The hosts start together or, in half of the runs with random faults, one by one.
     */
    private static List<Step> foundingSteps(Scenario scenario, Randomness random) {
        var ring = scenario.ring();
        if (!ring.hosting().isFounding()) {
            return List.of();
        }
        var seedNodes = scenario.processes()
                .firstNodes(ring.nodes().stream().map(RingSpec.Node::node).toList());
        boolean isStaggered = scenario.faults().isPresent() && random.nextBoolean();
        var steps = new ArrayList<Step>();
        for (var seedNode : seedNodes) {
            if (!isStartedFirst(seedNode, scenario)) {
                var time = isStaggered ? RandomChoices.pickTime(Duration.ZERO, STAGGER_MAX, random) : Duration.ZERO;
                steps.add(new Step(new Step.At(time), new Start(seedNode)));
            }
        }
        return Collections.unmodifiableList(steps);
    }

    /** Returns whether the timeline starts the seed node before any step stops it. */
    private static boolean isStartedFirst(NodeId seedNode, Scenario scenario) {
        var order = new StepOrder(scenario.timeline());
        var process = scenario.processes().nodesSharingProcess(seedNode);
        List<Integer> indexesByTime = IntStream.range(0, scenario.timeline().size())
                .boxed()
                .sorted(Comparator.comparing(index -> order.earliestStart(index).orElseThrow()))
                .toList();
        for (int index : indexesByTime) {
            if (scenario.timeline().get(index).action() instanceof Fault fault) {
                boolean startsProcess = !Collections.disjoint(fault.restartedNodes(), process);
                if (startsProcess || fault.crashedNodes().contains(seedNode)) {
                    return fault instanceof Start;
                }
            }
        }
        return false;
    }

    private static Scenario withSteps(Scenario scenario, List<Step> generated) {
        var steps = new ArrayList<>(scenario.timeline());
        steps.addAll(generated.stream()
                .sorted(Comparator.comparing(step -> step.start().earliest()))
                .toList());
        return scenario.withTimeline(steps);
    }

    /**
     * Turns off request sampling and bundles, which could hide a bug. Also drops the time that is added after the
     * timeline to measure background traffic, unless the scenario sets that time or has an expectation on a metric.
     */
    private static Scenario tuneForBugSearch(Scenario scenario) {
        var limits = scenario.limits();
        boolean keepsLimit = !scenario.hasBackgroundTraffic()
                || !limits.after().equals(Limits.DEFAULTS.after())
                || scenario.expect().stream().anyMatch(Expectation::isMetricBound);
        return scenario.withModel(scenario.model().withEveryRequestAndFile())
                .withLimits(keepsLimit ? limits : new Limits(limits.virtual(), limits.events(), Duration.ZERO));
    }
}
