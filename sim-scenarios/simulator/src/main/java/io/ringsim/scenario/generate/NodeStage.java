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
 * The states of a node, as an operator sees them. A random timeline aims its moves at each state, and a sweep lists the
 * pairs of move and state that it has not reached.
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

    /** A time at which a node is likely to be in a state. */
    record Visit(NodeId node, NodeStage stage, Duration at) {}

    /** The time in which a small ring usually streams its ranges. */
    private static final Duration STREAMING_TIME = Duration.ofMillis(600);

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

    /** Returns the states through which an action takes its node. */
    private static List<NodeStage> pathOf(OperatorAction action) {
        return switch (action.kind()) {
            case BOOTSTRAP, REPLACE -> List.of(STARTING, JOINING, JOINED, JOINED);
            case DECOMMISSION -> List.of(LEAVING, LEFT);
            case MOVE -> List.of(MOVING);
            case REMOVE, ASSASSINATE -> List.of(DOWN, REMOVED);
            default -> List.of();
        };
    }

    /** Picks one of the states through which the steps take their nodes. Returns empty if there is none. */
    static Optional<Visit> pick(List<Step> steps, OperationSettings settings, Randomness random) {
        var visits = new ArrayList<Visit>();
        for (var step : steps) {
            if (step.action() instanceof OperatorAction action && step.start() instanceof Step.At start) {
                var duration = action.request(Collections.emptyMap())
                        .map(request -> request.fixedDelay(settings))
                        .orElse(Duration.ZERO)
                        .plus(STREAMING_TIME);
                for (var stage : pathOf(action)) {
                    visits.add(new Visit(action.node(), stage, start.time().plus(stage.delay(duration, random))));
                }
            }
        }
        return visits.isEmpty() ? Optional.empty() : Optional.of(random.pick(visits));
    }

    /** Picks the time from the start of an operation until its node is in this state. */
    private Duration delay(Duration operation, Randomness random) {
        return switch (this) {
            case STARTING -> Duration.ofMillis(1);
            case JOINED, LEFT, REMOVED ->
                RandomChoices.between(operation, operation.plus(STREAMING_TIME.multipliedBy(4)), random);
            default -> FaultChoices.duration(Duration.ofMillis(20), operation, random);
        };
    }

    boolean isDeparting() {
        return compareTo(LEAVING) >= 0;
    }

    /** Returns the names of the operations, faults and statements that apply to one node. */
    public static List<String> moves() {
        var moves = new LinkedHashSet<>(OperatorAction.NAMES);
        Faults.shapes().keySet().stream().filter(Faults::targetsNodes).forEach(moves::add);
        Stream.of(CqlStep.Kind.values()).forEach(kind -> moves.add(moveOf(kind)));
        return List.copyOf(moves);
    }

    /** Returns a name that differs from that of the operation {@code alter}. */
    public static String moveOf(CqlStep.Kind kind) {
        return "cql-" + kind.word();
    }

    /** Returns the name under which a run counts a move in this state, among its probes. */
    public String probeOf(String move) {
        return move + "-when-" + name().toLowerCase(Locale.ROOT);
    }
}
