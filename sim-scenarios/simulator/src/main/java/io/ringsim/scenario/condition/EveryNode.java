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
        return all(run, condition -> condition.holds(run));
    }

    @Override
    public boolean isImminent(Observations run) {
        return all(run, condition -> condition.isImminent(run));
    }

    private boolean all(Observations run, Predicate<Condition> test) {
        return each.stream()
                        .allMatch(test.or(condition -> run.find(new NodeId(condition.subject()))
                                .filter(NodeInspector::isPresent)
                                .isEmpty()))
                && each.stream().anyMatch(test);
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
