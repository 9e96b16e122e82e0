package io.ringsim.scenario.generate;

import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.RandomSteps;
import io.ringsim.scenario.RandomSteps.Pace;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Chooses when the random faults of a run start. A ring is most vulnerable during and just after an operation, so about half
 * of the faults are moved there.
 */
final class FaultPlacer {
    private static final double DURING_OPERATION_PROBABILITY = 0.5;

    /**
     * With the metadata log an operation does not sleep, so its duration is estimated as the fault period divided by
     * this number.
     */
    private static final int WINDOWS_PER_PERIOD = 10;

    /** With gossip, a node sleeps for the ring delay before it streams, so an operation takes a few of those delays. */
    private static final int RING_DELAYS_PER_WINDOW = 4;

    /**
     * The start of a fault.
     *
     * @param operatedNode the node of the operation during which the fault starts; empty if the fault was not moved
     */
    record Placement(Duration start, Optional<NodeId> operatedNode) {}

    private final RandomSteps settings;
    private final OperationSettings operationSettings;
    private final Randomness random;

    /** The operations that start at a fixed time. The start times of the others are unknown before the run. */
    private final List<Step> timedOperations;

    FaultPlacer(Scenario scenario, RandomSteps settings, Randomness random) {
        this.settings = settings;
        this.operationSettings = scenario.model().tuning().operations();
        this.random = random;
        this.timedOperations = scenario.timeline().stream()
                .filter(step -> step.action() instanceof OperatorAction && step.start() instanceof Step.At)
                .toList();
    }

    /** Returns whether the shortest possible fault would end within the period if it started at the given time. */
    boolean leavesTimeForFault(Duration start) {
        return settings.until().minus(start).compareTo(Pace.MIN_DURATION) > 0;
    }

    /** Places a fault either at its arrival time, or during a random operation. */
    Placement place(Duration arrival) {
        var atArrival = new Placement(arrival, Optional.empty());
        if (!random.withProbability(DURING_OPERATION_PROBABILITY) || timedOperations.isEmpty()) {
            return atArrival;
        }

        Step operation = random.pick(timedOperations);
        Duration start = pickTimeDuring(operation);
        boolean isInPeriod = start.compareTo(settings.from()) >= 0 && leavesTimeForFault(start);
        return isInPeriod ? new Placement(start, operation.node()) : atArrival;
    }

    /** Picks any time at which the operation is likely to be running, or the time of one {@link NodeStage} of its node. */
    private Duration pickTimeDuring(Step operation) {
        Duration operationStart = operation.start().earliest();
        Duration timeInWindow = RandomChoices.pickTime(operationStart, operationStart.plus(operationWindow()), random);

        Optional<NodeStage.Visit> visit = NodeStage.pickVisit(List.of(operation), operationSettings, random);
        return visit.isPresent() && random.nextBoolean() ? visit.get().at() : timeInWindow;
    }

    /** Returns the time for which an operation is likely to be running. */
    private Duration operationWindow() {
        if (operationSettings.topologyProtocol() == TopologyProtocol.LOG) {
            return settings.span().dividedBy(WINDOWS_PER_PERIOD);
        }
        Duration sleep = operationSettings.ringDelay().plus(operationSettings.gossipSettleWait());
        return sleep.multipliedBy(RING_DELAYS_PER_WINDOW);
    }
}
