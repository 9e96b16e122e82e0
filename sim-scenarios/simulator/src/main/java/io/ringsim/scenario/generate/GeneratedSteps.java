package io.ringsim.scenario.generate;

import io.ringsim.operation.OperationKind;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Crash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The steps that a generator of random operations has added so far, and the factory of their actions. */
final class GeneratedSteps {
    private static final int RETRIES_PER_PERIOD = 4;

    private final Scenario scenario;
    private final Duration retryDelay;
    private final List<Step> steps = new ArrayList<>();

    GeneratedSteps(Scenario scenario, RandomSteps settings) {
        this.scenario = scenario;
        this.retryDelay = Duration.ofSeconds(1 + settings.span().toSeconds() / RETRIES_PER_PERIOD);
    }

    /** Returns the time until a failed operation is retried. */
    Duration retryDelay() {
        return retryDelay;
    }

    /** Returns a copy of the steps, in the order in which they were added. */
    List<Step> toList() {
        return List.copyOf(steps);
    }

    void addCrash(Duration at, Crash crash) {
        steps.add(new Step(new Step.At(at), crash));
    }

    /** Adds an operation that is retried if it is rejected or fails. */
    void addRetried(Duration at, OperatorAction action) {
        steps.add(new Step(new Step.At(at), action, Optional.of(retryDelay)));
    }

    /** Returns whether a step runs an operation on the node. */
    boolean isOperated(NodeId node) {
        return steps.stream()
                .anyMatch(step -> step.action() instanceof OperatorAction operation
                        && operation.node().equals(node));
    }

    boolean hasSelfReplacement() {
        return steps.stream()
                .anyMatch(step -> step.action() instanceof OperatorAction.Replace replace && replace.isSameNode());
    }

    boolean hasDecommission() {
        return steps.stream()
                .anyMatch(step -> step.action() instanceof OperatorAction action
                        && OperatorAction.matches(step, OperationKind.DECOMMISSION, action.node()));
    }

    boolean hasTopologyChange() {
        return steps.stream()
                .anyMatch(step -> step.action() instanceof OperatorAction action && action.changesTopology());
    }

    /** Creates an operation without adding it. The fields are the keys of its step, as alternating names and values. */
    OperatorAction request(OperationKind kind, NodeId node, String... fields) {
        var values = new TreeMap<String, String>();
        for (int i = 0; i < fields.length; i += 2) {
            values.put(fields[i], fields[i + 1]);
        }
        var arguments = new RequestForm.Arguments(node, scenario.ring().partitioner(), values);
        return new OperatorAction.Requested(
                RequestForms.findByName(kind.toString()).orElseThrow().request(arguments));
    }
}
