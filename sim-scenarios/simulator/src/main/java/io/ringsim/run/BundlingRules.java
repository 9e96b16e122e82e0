package io.ringsim.run;

import io.ringsim.operation.Assassinate;
import io.ringsim.operation.Drain;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.condition.EveryNode;
import io.ringsim.scenario.condition.HasStreamed;
import io.ringsim.scenario.condition.MessageArrives;
import io.ringsim.scenario.condition.MetricCondition;
import io.ringsim.scenario.condition.Reaches;
import io.ringsim.setup.Shortcut;

/** Decides whether small files may stream in bundles. That is allowed if nothing can affect or observe a single file. */
final class BundlingRules {
    private BundlingRules() {}

    static boolean allowsBundles(Scenario scenario) {
        boolean hasPlugin = scenario.model().plugins().streamPolicy().isPresent()
                || !scenario.invariants().isEmpty()
                || !scenario.metrics().isEmpty();
        return scenario.model().shortcuts().contains(Shortcut.BUNDLE_FILES)
                && !hasPlugin
                && !scenario.model().streaming().protocol().sendsOneByOne()
                && scenario.expect().stream().noneMatch(expectation -> expectation.rulesOut(Shortcut.BUNDLE_FILES))
                && scenario.timeline().stream().noneMatch(step -> mayBreakSession(step) || mayAwaitFile(step));
    }

    /** The successor of a broken session reuses single files. */
    private static boolean mayBreakSession(Step step) {
        return switch (step.action()) {
            case Fault _, CqlStep _, OperatorAction.DrainAndRestart _, OperatorAction.Resume _ -> true;
            case OperatorAction.Requested requested
            when requested.request() instanceof Drain || requested.request() instanceof Assassinate -> true;
            default -> step.retry().isPresent();
        };
    }

    /** The end of each file also reports the progress that a condition on bytes sees. */
    private static boolean mayAwaitFile(Step step) {
        return step.start().guard().filter(BundlingRules::seesFiles).isPresent();
    }

    private static boolean seesFiles(Condition guard) {
        if (guard instanceof EveryNode group) {
            return group.nodeConditions().stream().anyMatch(BundlingRules::seesFiles);
        }
        return guard instanceof HasStreamed
                || guard instanceof MessageArrives
                || guard instanceof Reaches
                || guard instanceof MetricCondition;
    }
}
