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
record EveryNode(String subject, List<Condition> each) implements Condition {
    @Override
    public String description() {
        return each.get(0).description();
    }

    @Override
    public boolean holds(Observations run) {
        return holdsForPresentNodes(run, condition -> condition.holds(run));
    }

    @Override
    public boolean isImminent(Observations run) {
        return holdsForPresentNodes(run, condition -> condition.isImminent(run));
    }

    private boolean holdsForPresentNodes(Observations run, Predicate<Condition> test) {
        return each.stream().allMatch(condition -> test.test(condition) || isAbsent(condition.subject(), run))
                && each.stream().anyMatch(test);
    }

    private static boolean isAbsent(String node, Observations run) {
        return run.find(new NodeId(node)).filter(NodeInspector::isPresent).isEmpty();
    }

    @Override
    public boolean isAboutLiveness() {
        return each.get(0).isAboutLiveness();
    }

    @Override
    public boolean isArmed(Observations run) {
        return each.stream().anyMatch(condition -> condition.isArmed(run));
    }

    @Override
    public Optional<String> problem(List<Step> timeline) {
        return each.stream().allMatch(condition -> condition.problem(timeline).isPresent())
                ? each.get(0).problem(timeline)
                : Optional.empty();
    }
}
