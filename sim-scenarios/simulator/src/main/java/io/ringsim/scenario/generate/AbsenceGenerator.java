package io.ringsim.scenario.generate;

import io.ringsim.operation.OperationKind;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.FaultDraw;
import io.ringsim.scenario.fault.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Generates an absence of a node that outlasts {@code gc_grace}, with the repairs that decide whether deleted rows
 * return: a complete one before it, one without that node at its end, and a complete one afterwards.
 */
final class AbsenceGenerator {
    private static final List<String> KINDS = List.of("crash", "partition", "pause");

    private final Scenario scenario;
    private final GeneratedSteps factory;
    private final List<Step> steps;

    private AbsenceGenerator(Scenario scenario, RandomSteps faults) {
        this.scenario = scenario;
        this.factory = new GeneratedSteps(scenario, faults);
        this.steps = new ArrayList<>(scenario.timeline());
    }

    /** Returns whether a scenario has random faults, and the random repairs that make up for expired hints. */
    static boolean appliesTo(Scenario scenario) {
        return scenario.profile().has(Improvement.PURGES_AFTER_REPAIR)
                && scenario.faults().isPresent()
                && scenario.operations().stream()
                        .anyMatch(random -> random.operations().contains(OperationKind.REPAIR));
    }

    /** Returns the scenario with the steps, or unchanged if its faults end too soon for such an absence. */
    static Scenario addTo(Scenario scenario, RandomSteps faults, Randomness random) {
        var shortest = scenario.model().gcGrace().multipliedBy(2);
        var nodes = new ArrayList<>(scenario.processes()
                .firstNodes(scenario.ring().nodes().stream()
                        .map(node -> node.node())
                        .toList()));
        if (shortest.compareTo(faults.span()) >= 0 || nodes.size() < 2) {
            return scenario;
        }
        random.shuffle(nodes);
        var absent = nodes.get(0);
        var witness = nodes.get(1);
        var start = RandomChoices.pickTime(faults.from(), faults.until().minus(shortest), random);
        var end = RandomChoices.pickTime(start.plus(shortest), faults.until(), random);
        var generator = new AbsenceGenerator(scenario, faults);

        var kinds = KINDS.stream().filter(faults.kinds()::contains).toList();
        if (!kinds.isEmpty()) {
            var draw = new FaultDraw(scenario, start, end.minus(start), end.minus(start), Optional.of(absent), random);
            Faults.generate(random.pick(kinds), draw)
                    .ifPresent(fault -> generator.steps.add(new Step(new Step.At(start), fault)));
        }
        generator.addRepair(RandomChoices.pickTime(faults.from(), start, random), witness);
        var late = end.minus(scenario.model().gcGrace().dividedBy(2));
        generator.addRepair(late, witness, "hosts", generator.namesWithout(absent));
        generator.addRepair(RandomChoices.pickTime(end, faults.until().plus(shortest), random), random.pick(nodes));
        return scenario.withTimeline(generator.steps);
    }

    private String namesWithout(NodeId absent) {
        var process = scenario.processes().nodesSharingProcess(absent);
        return scenario.nodes().stream()
                .filter(node -> !process.contains(node))
                .map(NodeId::value)
                .collect(Collectors.joining(","));
    }

    private void addRepair(Duration at, NodeId node, String... options) {
        steps.add(new Step(
                new Step.At(at),
                factory.request(OperationKind.REPAIR, node, options),
                Optional.of(factory.retryDelay())));
    }
}
