package io.ringsim.sweep;

import io.ringsim.check.expectation.ReplicasAgree;
import io.ringsim.check.expectation.WritesLost;
import io.ringsim.data.TableOptions;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.StepOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps each step together with the later steps that recover from it: a partition with its heal, a crash with its
 * restart, replacement or removal, a failed operation with its resumption, and missing data with its repair. Without
 * the recovery, the ring is expected to stay damaged.
 */
final class Recoveries {
    private Recoveries() {}

    /** Returns the candidate without each step whose recovery is in the original scenario but not in the candidate. */
    static Scenario withoutUnrecovered(Scenario candidate, Scenario original) {
        var droppedSteps = original.timeline().stream()
                .filter(step -> occurrences(candidate, step) < occurrences(original, step))
                .toList();

        var steps = candidate.timeline();
        var keptIndexes = new ArrayList<Integer>();
        for (int i = 0; i < steps.size(); i++) {
            var cause = steps.get(i);
            if (droppedSteps.stream().noneMatch(step -> mayFollow(step, cause) && recovers(step, cause, original))) {
                keptIndexes.add(i);
            }
        }
        return candidate.withTimeline(new StepOrder(steps).retainSteps(keptIndexes));
    }

    /**
     * Counts the steps that correspond to the given one: those with the same action name, target nodes and start. Other
     * details are ignored because a reduction may change them, and so is a start that is relative to another step.
     */
    private static long occurrences(Scenario scenario, Step step) {
        return scenario.timeline().stream()
                .filter(other ->
                        step.start() instanceof Step.Relative || other.start().equals(step.start()))
                .filter(other -> other.action().name().equals(step.action().name()))
                .filter(other -> targetNodes(other).equals(targetNodes(step)))
                .count();
    }

    private static List<NodeId> targetNodes(Step step) {
        if (step.action() instanceof OperatorAction operation) {
            return List.of(operation.node());
        }
        return step.action() instanceof Fault fault ? fault.restartedNodes() : List.of();
    }

    /** Returns false only if both steps have fixed times, and those are in the opposite order. */
    private static boolean mayFollow(Step later, Step earlier) {
        return !(later.start() instanceof Step.At laterStart && earlier.start() instanceof Step.At earlierStart)
                || laterStart.time().compareTo(earlierStart.time()) >= 0;
    }

    /**
     * Returns whether the first step recovers from the second: it refills replicas that lack data, ends a fault,
     * replaces or removes a crashed node, or continues an operation.
     */
    private static boolean recovers(Step recovery, Step cause, Scenario scenario) {
        var action = recovery.action();
        if (action instanceof OperatorAction.Requested requested
                && requested.request().kind().has(Effect.REFILLS_REPLICAS)) {
            return skipsStreaming(cause) || (cause.action() instanceof Fault && needsRepairs(scenario));
        }
        if (cause.action() instanceof Fault fault) {
            if (action instanceof Fault other) {
                return other.ends(fault);
            }
            return fault.restartAfter().isEmpty()
                    && deadMemberOf(recovery)
                            .filter(fault.crashedNodes()::contains)
                            .isPresent();
        }
        return action instanceof OperatorAction operation
                && !(operation instanceof OperatorAction.DrainAndRestart)
                && continues(operation, cause);
    }

    /** Returns whether the operation finishes an earlier one: it resumes, forces or repeats it. */
    private static boolean continues(OperatorAction operation, Step earlier) {
        return operation instanceof OperatorAction.Resume
                ? OperatorAction.Resume.RESUMABLE.stream()
                        .anyMatch(name -> OperatorAction.matches(earlier, name, operation.node()))
                : OperatorAction.matches(earlier, operation.name(), operation.node());
    }

    /** Returns whether the step assigns ranges to a node that does not stream them. */
    private static boolean skipsStreaming(Step step) {
        var action = step.action();
        return (action instanceof OperatorAction.Bootstrap joining && !joining.streams())
                || (action instanceof OperatorAction.Requested requested
                        && (requested.isForcedRemoval() || requested.kind().has(Effect.SKIPS_STREAMING)));
    }

    /**
     * Returns whether the writes that a replica misses during a fault must be repaired: because the scenario compares
     * the replicas, because tombstones expire early, or because it loses more than one node.
     */
    private static boolean needsRepairs(Scenario scenario) {
        boolean comparesReplicas = scenario.expect().stream()
                .anyMatch(expectation -> expectation instanceof ReplicasAgree || expectation instanceof WritesLost);
        boolean hasShortGcGrace =
                scenario.model().gcGrace().compareTo(TableOptions.defaults().gcGrace()) < 0;
        long deadMembers = scenario.timeline().stream()
                .flatMap(step -> deadMemberOf(step).stream())
                .distinct()
                .count();
        return comparesReplicas || hasShortGcGrace || deadMembers > 1;
    }

    /** Returns the dead member that the step replaces or removes. A forced removal counts as part of an earlier step. */
    static Optional<NodeId> deadMemberOf(Step step) {
        if (step.action() instanceof OperatorAction.Replace replace) {
            return Optional.of(replace.dead());
        }
        return step.action() instanceof OperatorAction.Requested requested && !requested.isForcedRemoval()
                ? requested.request().deadNode()
                : Optional.empty();
    }
}
