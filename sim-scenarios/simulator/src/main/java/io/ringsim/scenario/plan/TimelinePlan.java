package io.ringsim.scenario.plan;

import io.ringsim.operation.Cleanup;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.plan.ClusterState;
import io.ringsim.plan.Plan;
import io.ringsim.plan.Planner;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The plans of a timeline's operations.
 *
 * @param steps the operations in the order of their start
 * @param skipped the timeline indexes of group steps whose node is not a member when they are due
 * @param unplanned the faults whose effects only a run shows
 */
public record TimelinePlan(
        Planner planner, List<Entry> steps, List<Integer> skipped, List<String> unplanned, ClusterState end) {
    public TimelinePlan {
        steps = List.copyOf(steps);
        skipped = List.copyOf(skipped);
        unplanned = List.copyOf(unplanned);
    }

    /** The plan of the step with the given index in the timeline. */
    public record Entry(int index, Duration start, Plan plan) {
        public Duration end() {
            return start.plus(plan.estimate().low());
        }
    }

    /** Plans a scenario whose random steps and profile have been chosen. Each step starts from the result of earlier ones. */
    public static TimelinePlan of(Scenario scenario, long seed) {
        return new TimelinePlanner(scenario, seed, true).plan(any -> false);
    }

    /** Plans the change of a real cluster, up to the end of the first step that matches. */
    public static TimelinePlan until(Scenario scenario, long seed, Predicate<Entry> isLast) {
        return new TimelinePlanner(scenario, seed, false).plan(isLast);
    }

    /** Plans one cleanup of each live member that has lost ranges since its last cleanup. */
    public List<Plan> finalCleanup() {
        var plans = new ArrayList<Plan>();
        var cluster = end;
        for (NodeId node : outstanding(plan -> plan.cleanup().keySet(), plan -> plan.operation() instanceof Cleanup)) {
            if (end.topology().isUp(node)) {
                var cleanup = planner.plan(cluster, new Cleanup(node), List.of());
                plans.add(cleanup.plan());
                cluster =
                        cleanup.plan().verdict().works() ? cleanup.completion().apply(cluster) : cluster;
            }
        }
        return plans;
    }

    /** Returns the members that end as replicas of data which no step has streamed to them. */
    public List<NodeId> unfilled() {
        return outstanding(Plan::unfilled, plan -> plan.operation().kind().has(Effect.REFILLS_REPLICAS));
    }

    private List<NodeId> outstanding(Function<Plan, Collection<NodeId>> affected, Predicate<Plan> resolves) {
        var nodes = new TreeSet<NodeId>();
        for (var step : steps) {
            nodes.addAll(affected.apply(step.plan));
            if (step.plan.verdict().works() && resolves.test(step.plan)) {
                nodes.remove(step.plan.operation().node());
            }
        }
        return nodes.stream().filter(end.topology().ring()::isMember).toList();
    }
}
