package io.ringsim.scenario.generate;

import io.ringsim.operation.OperationKind;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.BitRot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Generates {@link BitRot} on up to three nodes, and the repair of each after the last fault. The damage may hit the only
 * copy of a row. The repair then fails, and the simulated operator forces one.
 */
final class BitRotGenerator {
    private static final double PROBABILITY = 0.8;

    /** Lower if a node dies, because the fault relaxes the checks of availability, which its replacement needs most. */
    private static final double DYING_NODE_PROBABILITY = 0.5;

    /** Exceeds the SSTables of a small node, so that a read soon detects the damage. */
    private static final int ALL_FILES = 100;

    private static final List<Integer> NODE_COUNTS = List.of(1, 2, 2, 3);

    private BitRotGenerator() {}

    /** Returns the scenario with the steps, or unchanged if a repair might not succeed in it. */
    static Scenario addTo(Scenario scenario, RandomSteps settings, Randomness random) {
        if (!settings.kinds().contains(BitRot.NAME)
                || !isRepairable(scenario)
                || !random.withProbability(PROBABILITY)) {
            return scenario;
        }
        var dying = findDyingNodes(scenario);
        if (dying.size() > 1 || (dying.size() == 1 && !random.withProbability(DYING_NODE_PROBABILITY))) {
            return scenario;
        }
        // The damage hits the dying node, or the sources of its replacement or removal.
        var nodes = dying.isEmpty() || random.withProbability(0.5) ? pickNodes(scenario, random) : dying;
        var placer = new FaultPlacer(scenario, settings, random);
        var steps = new ArrayList<>(scenario.timeline());
        for (var node : nodes) {
            var fault = new BitRot(node, random.pick(List.of(1, ALL_FILES, ALL_FILES)));
            steps.add(new Step(new Step.At(placer.place(settings.from()).start()), fault));
        }

        // The repair follows the last topology change, because it would rescue a change that hangs on the corrupt
        // table.
        Step.Start repairStart = new Step.At(settings.until());
        var lastChange = findLastTopologyChange(steps);
        if (lastChange.isPresent()) {
            steps.add(steps.remove(steps.lastIndexOf(lastChange.get())));
            repairStart = new Step.After(Step.PREVIOUS, settings.until(), Optional.empty());
        }
        var factory = new GeneratedSteps(scenario, settings);
        for (var node : nodes) {
            steps.add(new Step(
                    repairStart, factory.request(OperationKind.REPAIR, node), Optional.of(factory.retryDelay())));
            repairStart = new Step.After(Step.PREVIOUS, Duration.ZERO, Optional.empty());
        }
        return scenario.withTimeline(steps);
    }

    private static List<NodeId> pickNodes(Scenario scenario, Randomness random) {
        var nodes = new ArrayList<>(
                scenario.ring().nodes().stream().map(RingSpec.Node::node).toList());
        random.shuffle(nodes);
        return nodes.subList(0, Math.min(nodes.size(), random.pick(NODE_COUNTS)));
    }

    /** Returns empty if a step cannot be moved to the end of the timeline, because steps refer to each other. */
    private static Optional<Step> findLastTopologyChange(List<Step> steps) {
        if (!steps.stream()
                .allMatch(step -> step.start() instanceof Step.At && step.name().isEmpty())) {
            return Optional.empty();
        }
        return steps.stream()
                .filter(step -> step.action() instanceof OperatorAction action && action.changesTopology())
                .max(Comparator.comparing(step -> step.start().earliest()));
    }

    private static List<NodeId> findDyingNodes(Scenario scenario) {
        var nodes = new ArrayList<NodeId>();
        for (var step : scenario.timeline()) {
            if (step.action() instanceof Fault fault && fault.restartAfter().isEmpty()) {
                nodes.addAll(fault.crashedNodes());
            }
        }
        return nodes;
    }

    /** Returns whether the profile can fill incomplete ranges, and every replica has received its data. */
    private static boolean isRepairable(Scenario scenario) {
        boolean hasRows = scenario.keyspaces().stream()
                .anyMatch(keyspace -> !keyspace.rowTables().isEmpty());
        return hasRows
                && scenario.profile().has(Improvement.SALVAGES_CORRUPT_TABLES)
                && scenario.timeline().stream().map(Step::action).noneMatch(BitRotGenerator::leavesReplicaWithoutData);
    }

    private static boolean leavesReplicaWithoutData(Step.Action action) {
        return action instanceof BitRot
                || (action instanceof OperatorAction.Bootstrap bootstrap && !bootstrap.streams());
    }
}
