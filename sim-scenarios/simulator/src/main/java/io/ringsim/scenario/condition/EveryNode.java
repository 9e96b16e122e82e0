package io.ringsim.scenario.condition;

import io.ringsim.process.NodeInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** True when a condition is true for every node of a group, except those that do not exist yet or have left. */
public record EveryNode(String subject, List<Condition> nodeConditions) implements Condition {
    @Override
    public String description() {
        return nodeConditions.get(0).description();
    }

    @Override
    public boolean holds(Observations run) {
        return holdsForPresentNodes(run, condition -> condition.holds(run));
    }

    @Override
    public boolean isImminent(Observations run) {
        return holdsForPresentNodes(run, condition -> condition.isImminent(run));
    }

    /** Returns whether the predicate is true for at least one node, and for every node that is present. */
    private boolean holdsForPresentNodes(Observations run, Predicate<Condition> predicate) {
        return nodeConditions.stream()
                        .allMatch(condition -> predicate.test(condition) || isAbsent(condition.subject(), run))
                && nodeConditions.stream().anyMatch(predicate);
    }

    private static boolean isAbsent(String node, Observations run) {
        return run.find(new NodeId(node)).filter(NodeInspector::isPresent).isEmpty();
    }

    @Override
    public boolean dependsOnLiveness() {
        return nodeConditions.get(0).dependsOnLiveness();
    }

    @Override
    public boolean isArmed(Observations run) {
        return nodeConditions.stream().anyMatch(condition -> condition.isArmed(run));
    }

    /** Returns a problem only if the condition is impossible for all nodes of the group. */
    @Override
    public Optional<String> findProblem(List<Step> timeline) {
        return nodeConditions.stream()
                        .allMatch(condition -> condition.findProblem(timeline).isPresent())
                ? nodeConditions.get(0).findProblem(timeline)
                : Optional.empty();
    }
}
