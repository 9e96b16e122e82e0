package io.ringsim.scenario.generate;

import io.ringsim.node.Mode;
import io.ringsim.operation.OperationSettings;
import io.ringsim.process.RunningNode;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Faults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stages in the life cycle of a node, as an operator sees them. Random operations, faults and statements are timed
 * to hit nodes in each stage, and a sweep lists the combinations of action and stage that none of its runs reached.
 *
 * <pre>
 * STARTING -> JOINING -> JOINED        NORMAL, JOINED -> MOVING, and back
 * any -> DOWN -> REMOVED               NORMAL, JOINED -> LEAVING -> LEFT
 * </pre>
 */
public enum NodeStage {
    STARTING,
    JOINING,
    /** A member that has joined during the run, so that the former replicas may still have its data. */
    JOINED,
    NORMAL,
    MOVING,
    LEAVING,
    LEFT,
    DOWN,
    REMOVED;

    /** An estimate that a node will be in a stage at a certain time. */
    record Visit(NodeId node, NodeStage stage, Duration at) {}

    /** The time that a small ring usually needs to stream its ranges. */
    private static final Duration STREAMING_TIME = Duration.ofMillis(600);

    /** The shortest time from the start of an operation until its node is in an intermediate state. */
    private static final Duration MIN_TRANSITION_TIME = Duration.ofMillis(20);

    /** A final state is visited within this time after the end of the operation. */
    private static final Duration FINAL_STATE_WINDOW = STREAMING_TIME.multipliedBy(4);

    /** Returns the present state of a node. */
    public static NodeStage of(RunningNode node, boolean isInitialMember) {
        if (!node.isPresent()) {
            return node.mode() == Mode.DECOMMISSIONED ? LEFT : REMOVED;
        }
        return switch (node.isRunning() ? node.mode() : Mode.DRAINED) {
            case STARTING -> STARTING;
            case JOINING -> JOINING;
            case NORMAL -> isInitialMember ? NORMAL : JOINED;
            case MOVING -> MOVING;
            case LEAVING -> LEAVING;
            default -> DOWN;
        };
    }

    /** Returns the states through which an action takes its node. JOINED is listed twice to double its weight. */
    private static List<NodeStage> pathOf(OperatorAction action) {
        return switch (action.kind()) {
            case BOOTSTRAP, REPLACE -> List.of(STARTING, JOINING, JOINED, JOINED);
            case DECOMMISSION -> List.of(LEAVING, LEFT);
            case MOVE -> List.of(MOVING);
            case REMOVE, ASSASSINATE -> List.of(DOWN, REMOVED);
            default -> List.of();
        };
    }

    /**
     * Picks one of the stages through which the timed operations among the steps take their nodes, together with a time
     * at which the node is likely to be in that stage. Returns empty if there is no such stage.
     */
    static Optional<Visit> pickVisit(List<Step> steps, OperationSettings settings, Randomness random) {
        var visits = new ArrayList<Visit>();
        for (var step : steps) {
            if (step.action() instanceof OperatorAction action && step.start() instanceof Step.At start) {
                var duration = action.request(Collections.emptyMap())
                        .map(request -> request.fixedDelay(settings))
                        .orElse(Duration.ZERO)
                        .plus(STREAMING_TIME);
                for (var stage : pathOf(action)) {
                    visits.add(new Visit(action.node(), stage, start.time().plus(stage.pickDelay(duration, random))));
                }
            }
        }
        return visits.isEmpty() ? Optional.empty() : Optional.of(random.pick(visits));
    }

    /** Picks the time from the start of an operation until its node is in this state. */
    private Duration pickDelay(Duration operationTime, Randomness random) {
        return switch (this) {
            case STARTING -> Duration.ofMillis(1);
            case JOINED, LEFT, REMOVED ->
                RandomChoices.pickTime(operationTime, operationTime.plus(FINAL_STATE_WINDOW), random);
            default -> FaultChoices.duration(MIN_TRANSITION_TIME, operationTime, random);
        };
    }

    /** Returns whether the stage is LEAVING, LEFT, DOWN or REMOVED. */
    boolean isDeparting() {
        return compareTo(LEAVING) >= 0;
    }

    /** Returns the names of the operations, faults and statements that apply to one node. */
    public static List<String> actionNames() {
        var actionNames = new LinkedHashSet<>(OperatorAction.NAMES);
        Faults.schemas().keySet().stream().filter(Faults::targetsNodes).forEach(actionNames::add);
        Stream.of(CqlStep.Kind.values()).forEach(kind -> actionNames.add(actionNameOf(kind)));
        return List.copyOf(actionNames);
    }

    /** Returns the action name of a statement. The prefix tells it apart from the operation {@code alter}. */
    public static String actionNameOf(CqlStep.Kind kind) {
        return "cql-" + kind.word();
    }

    /** Returns the name of the probe that counts how often an action was applied to a node in this stage. */
    public String probeNameOf(String actionName) {
        return actionName + "-when-" + name().toLowerCase(Locale.ROOT);
    }
}
