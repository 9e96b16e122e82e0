package io.ringsim.scenario.generate;

import static io.ringsim.operation.OperationKind.LOAD_SNAPSHOT;
import static io.ringsim.operation.OperationKind.SNAPSHOT;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.workload.Workload;
import java.util.List;

/** Generates random snapshots, and steps that load some of them later. */
final class SnapshotGenerator {
    /** The probability, for each node, that it takes a snapshot. */
    private static final double SNAPSHOT_PROBABILITY = 0.4;

    private final Scenario scenario;
    private final RandomSteps settings;
    private final Randomness random;
    private final GeneratedSteps steps;

    SnapshotGenerator(Scenario scenario, RandomSteps settings, Randomness random) {
        this.scenario = scenario;
        this.settings = settings;
        this.random = random;
        this.steps = new GeneratedSteps(scenario, settings);
    }

    /** Generates snapshots of some initial members that neither leave nor crash. Generates none without a workload. */
    List<Step> generate() {
        var table = scenario.workloads().stream().map(Workload::table).findFirst();
        if (table.isEmpty()) {
            return steps.toList();
        }
        for (var node : scenario.ring().nodes()) {
            if (!OperationGenerator.leavesOrCrashes(scenario, node.node())
                    && random.withProbability(SNAPSHOT_PROBABILITY)) {
                addSnapshot(node.node(), table.get());
            }
        }
        return steps.toList();
    }

    private void addSnapshot(NodeId node, TableId table) {
        var at = RandomChoices.pickTime(settings.from(), settings.until(), random);
        var tag = "random-" + node;
        steps.addRetried(at, steps.request(SNAPSHOT, node, "tag", tag));
        // A loaded snapshot brings back the rows whose tombstones have been purged, as guarantees.md says.
        boolean mayPurge =
                scenario.model().gcGrace().compareTo(scenario.limits().virtual()) < 0;
        if (random.nextBoolean() && !mayPurge) {
            // Only a workload's table is loaded: loading a table that steps truncate would bring its rows back.
            var load = steps.request(
                    LOAD_SNAPSHOT, node, "tag", tag, "keyspace", table.keyspace(), "table", table.table());
            steps.addRetried(RandomChoices.pickTime(at, settings.until(), random), load);
        }
    }
}
