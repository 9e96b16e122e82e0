package io.ringsim.run;

import io.ringsim.check.DiskChecks;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.availability.RingHealth;
import io.ringsim.check.operation.HangDetector;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunLog;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.CustomInvariant;
import io.ringsim.scenario.CustomMetric;
import io.ringsim.scenario.Fault;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The first phase of a run. Executes the steps and their follow-up operations, and checks the invariants that must always
 * hold. The simulation runs until an event needs attention, or a step or check is due.
 */
final class TimelinePhase {
    /** The time allowed for gossip to spread the last step. It exceeds the gossip quarantine of a removed node. */
    private static final Duration GOSSIP_WAIT_MAX = Duration.ofMinutes(2);

    /** The time after the timeline for which a fault with {@code next:} still waits for its messages. */
    private static final Duration MESSAGE_WAIT_MAX = Duration.ofMinutes(1);

    /** The least time that the nodes are given to rediscover each other after a fault. */
    static final Duration MIN_GOSSIP_LAG = Duration.ofSeconds(30);

    /** The interval at which a run polls whether all nodes have seen a state change. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private enum State {
        NEW,
        RUNNING,
        FINISHED
    }

    private final RunParts parts;
    private final RunningRing ring;
    private final InvariantChecks invariants;
    private final StepScheduler timeline;
    private final SettlingTracker settling;
    private final RunLimits limits;
    private State state = State.NEW;
    /** Whether an event since the last check of the disks has restored data. */
    private boolean mustCheckDisks;

    /** Whether the data of a dead node has been restored since the last check of the quorums. */
    private boolean mustCheckQuorums;

    private boolean mustCheckHandover;

    TimelinePhase(RunParts parts, RunLimits limits) {
        this.parts = parts;
        this.ring = parts.ring;
        this.invariants = parts.invariants;
        this.timeline = parts.timeline;
        this.settling = parts.settling;
        this.limits = limits;
        ring.listen((now, event) -> mustCheckDisks |= parts.log.endsRestartOrRepair(event));
        ring.listen((now, event) -> mustCheckQuorums |= RunLog.hasRestoredDeadNode(event));
        if (ring.settings().operations().quorumSources()) {
            ring.listen((now, event) -> mustCheckHandover |= RunLog.hasHandedOverRanges(event));
        }
        parts.scenario().workloads().forEach(this::extendForWorkload);
    }

    /** Schedules the timeline and the periodic checks. Only the first call has an effect. */
    void begin() {
        if (state != State.NEW) {
            return;
        }
        state = State.RUNNING;
        parts.listener.onRing(ring);
        if (parts.listener.drawsFrames()) {
            ring.limitIdleTick(Duration.ZERO);
        }
        try {
            ring.runFor(Duration.ZERO);
            var nodes = new ResultCollector(parts).nodes();
            parts.listener.onStart(nodes);
            parts.log.logScenarioStart(parts.scenario());
            parts.sampler.logNodesTo(parts.log.nodeLog(nodes));
        } finally {
            // Failed assertions are reported only now, so that the log begins with the description of the ring.
            parts.assertions.reportTo(invariants);
        }
        timeline.begin();
        extendForTrafficStages();
        parts.checker
                .comparisonTimes()
                .forEach(dueTime ->
                        parts.scheduledChecks.scheduleAt(dueTime, () -> parts.checker.compareViews(dueTime)));
        parts.scenario().invariants().forEach(this::scheduleCheck);
        parts.scenario().metrics().forEach(this::samplePeriodically);
        runPeriodicChecks();
    }

    /** Keeps the phase going until the declared traffic has passed through all its stages. */
    private void extendForTrafficStages() {
        for (var table : parts.initialRing.design().tables()) {
            for (var rate : List.of(table.traffic().reads(), table.traffic().writes())) {
                if (!rate.length().isZero()) {
                    parts.agenda.scheduleAt(rate.length(), () -> {});
                }
            }
        }
    }

    /** Keeps the phase going for the duration of a workload that has just started. */
    void extendForWorkload(Workload workload) {
        parts.agenda.scheduleAt(workload.duration().plus(state == State.NEW ? Duration.ZERO : ring.now()), () -> {});
        reopen();
    }

    /** Lets {@link #finish} run again, because a test has added a step or a workload. */
    void reopen() {
        if (state == State.FINISHED) {
            state = State.RUNNING;
        }
    }

    /** Runs the timeline and its follow-up operations. Returns the limit that was reached first, if any. */
    Optional<EarlyEnd> finish() {
        if (state == State.FINISHED) {
            return Optional.empty();
        }
        var limit = runTimeline(this::isOver, /* wakeUp= */ () -> false);
        while (limit.isEmpty() && !invariants.hasFatalViolation() && awaitGossipAndScheduleFollowUps()) {
            limit = runTimeline(this::isOver, /* wakeUp= */ () -> false);
        }
        state = limit.isEmpty() ? State.FINISHED : State.RUNNING;
        return limit;
    }

    /** Runs the timeline until a condition is true. Returns the limit that was reached first, if any. */
    Optional<EarlyEnd> runUntil(BooleanSupplier condition) {
        return runTimeline(condition, condition);
    }

    /**
     * Runs the timeline until a condition is true, or until the given time. That time counts as a pending step: the
     * caller may then unblock an operation, so the operation must not be reported as hanging before.
     */
    Optional<EarlyEnd> runUntil(BooleanSupplier condition, Duration end) {
        parts.scheduledChecks.scheduleAt(end, () -> {});
        settling.addPendingStep();
        try {
            return runTimeline(() -> condition.getAsBoolean() || ring.now().compareTo(end) >= 0, condition);
        } finally {
            settling.removePendingStep();
        }
    }

    /**
     * Runs the timeline and the checks. Returns the limit if one was reached first.
     *
     * @param isFinished whether to return; evaluated after each step, check and logged event
     * @param wakeUp whether to evaluate {@code isFinished} now; evaluated after each turn of an actor
     */
    private Optional<EarlyEnd> runTimeline(BooleanSupplier isFinished, BooleanSupplier wakeUp) {
        while (true) {
            runDueSteps();

            // The checks may run the simulation. If an operation ends meanwhile, it may trigger a step, so the
            // timeline must not be considered finished in this iteration.
            int endedOperationCount = ring.endedOperationCount();
            checkAfterEvents();
            boolean mayStepBeDue = ring.endedOperationCount() > endedOperationCount;
            if (invariants.hasFatalViolation() || (!mayStepBeDue && isFinished.getAsBoolean())) {
                return Optional.empty();
            }
            var limit = limits.reachedLimit();
            if (limit.isPresent()) {
                return limit;
            }

            parts.log.clearNewEvents();
            ring.runUntil(() -> pollForEvents(endedOperationCount) || wakeUp.getAsBoolean(), timeUntilNextTask());
        }
    }

    /** Runs the tasks that are due, handles the operations that have ended, and starts the steps that they trigger. */
    private void runDueSteps() {
        if (timeline.hasProbeTrigger()) {
            // A node is at a probe only for an instant, and the checks below may run the simulation past it.
            timeline.poll();
        }
        parts.watchers.sources().poll(ring::deliverPending);
        parts.agenda.runDue(ring.now());
        parts.scheduledChecks.runDue(ring.now());

        // The listener sees the ended operations first, so that it can cancel the steps that have waited for them.
        parts.operations.checkEndedOperations();
        applyAmendments();
        timeline.poll();

        // An operation that the poll has started may have been refused at once.
        parts.operations.checkEndedOperations();
        applyAmendments();
    }

    /** Lets the listener cancel and append steps. */
    private void applyAmendments() {
        var amended = parts.listener.amend(timeline);
        while (amended.isPresent()) {
            parts.setScenario(amended.get());
            parts.listener.onAmended(amended.get());
            timeline.amend(amended.get().timeline());
            timeline.poll();
            amended = parts.listener.amend(timeline);
        }
    }

    /** Checks the invariants that the events since the previous call may have broken. */
    private void checkAfterEvents() {
        parts.log.takeMovingNodes().forEach(this::checkPendingRanges);
        if (mustCheckQuorums) {
            mustCheckQuorums = false;
            parts.clients.checkQuorums();
        }
        if (mustCheckHandover) {
            mustCheckHandover = false;
            parts.clients.checkHandover();
        }
        parts.clients.reportAnomalies();
        if (mustCheckDisks) {
            mustCheckDisks = false;
            for (var workload : parts.clients.smallRunningWorkloads()) {
                ring.deliverPending();
                parts.clients.checkDisks(workload);
            }
        }
    }

    private void checkPendingRanges(NodeId movingNode) {
        var collisions = RingInvariants.findTokenCollisions(ring).stream()
                .filter(violation -> violation.nodes().contains(movingNode))
                .toList();
        if (!collisions.isEmpty()) {
            // The violation is not fatal, so that the run shows what becomes of the two nodes with the same token.
            invariants.report(Check.VIEWS_AGREE, CheckResult.of(1, collisions));
            return;
        }
        var protocol = parts.watchers.protocol();
        BooleanSupplier isGossipTimely = () -> parts.faults.isFaultFreeFor(gossipLag())
                && !hasRestartedRecently()
                && !parts.watchers.quarantines().mayBeQuarantined(movingNode);
        ring.deliverPending();
        protocol.checkPendingRanges(movingNode, isGossipTimely, invariants);
        invariants.checkAlways(Check.WRITES_REACH_PENDING_REPLICAS, protocol::checkWriteTargets);
    }

    /** Looks for hanging operations, incomplete indexes and missed deadlines, now and periodically. */
    private void runPeriodicChecks() {
        parts.rethrowPluginFailure();
        parts.hangs.poll(parts.operations::maybeForce);
        new DiskChecks(ring, parts.log, invariants).checkIndexes();
        limits.pollExpectations();
        parts.scheduledChecks.scheduleAt(ring.now().plus(HangDetector.INTERVAL), this::runPeriodicChecks);
    }

    private void scheduleCheck(CustomInvariant custom) {
        custom.every()
                .ifPresent(interval ->
                        parts.scheduledChecks.scheduleAt(ring.now().plus(interval), () -> {
                            invariants.check(custom, new PluginControl(parts, PluginControl.Caller.READ_ONLY).ring());
                            scheduleCheck(custom);
                        }));
    }

    private void samplePeriodically(CustomMetric custom) {
        parts.sampleCustomMetric(custom);
        parts.scheduledChecks.scheduleAt(ring.now().plus(custom.every()), () -> samplePeriodically(custom));
    }

    private boolean hasRestartedRecently() {
        var since = ring.now().minus(gossipLag());
        return ring.operations().stream()
                .anyMatch(operation -> operation.isRestart()
                        && operation.endedAt().orElseGet(ring::now).compareTo(since) >= 0);
    }

    /**
     * Returns how long gossip may lag after a fault, until the nodes that lost contact have rediscovered each other.
     */
    private Duration gossipLag() {
        var delay = parts.scenario().model().ringDelay();
        return delay.compareTo(MIN_GOSSIP_LAG) > 0 ? delay : MIN_GOSSIP_LAG;
    }

    /** Runs after each turn of an actor. Returns whether something has happened that the steps or checks must see. */
    private boolean pollForEvents(int endedOperationCount) {
        return parts.stepClient.pollResponses()
                || parts.statements.pollEndedSteps()
                || parts.progress.afterTurn()
                || parts.progress.reportIfDue()
                || parts.log.hasNewEvents()
                || ring.endedOperationCount() > endedOperationCount
                || timeline.hasEventTrigger()
                || (parts.probes.takeNewVisits() && timeline.hasProbeTrigger());
    }

    private Duration timeUntilNextTask() {
        var taskTimes = Stream.concat(
                        Stream.of(parts.agenda.nextDueTime(), parts.scheduledChecks.nextDueTime()),
                        timeline.conditions().stream().map(Condition::nextEvaluation))
                .flatMap(Optional::stream);
        var next = Stream.concat(limits.upcomingLimitTimes(), taskTimes)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        var remaining = next.minus(ring.now());
        boolean needsPolling = isGossipSpreading() || settling.isAnyHostJoining();
        return needsPolling && remaining.compareTo(POLL_INTERVAL) > 0 ? POLL_INTERVAL : remaining;
    }

    /** Returns whether a node has reached a state that a step waits for, but not all peers have seen it yet. */
    private boolean isGossipSpreading() {
        return timeline.isWaitingForRing()
                || timeline.conditions().stream().anyMatch(condition -> condition.isImminent(parts.checker));
    }

    private boolean isOver() {
        boolean hasActiveOperation =
                ring.unfinishedOperations().stream().anyMatch(operation -> !parts.hangs.hangs(operation));
        return parts.agenda.isEmpty()
                && parts.statements.isIdle()
                && !timeline.isWaitingForRing()
                && !settling.isAnyHostJoining()
                && !hasActiveOperation
                && (timeline.conditions().isEmpty() || !mayStillTrigger());
    }

    /** Returns whether a state change is still spreading, or a restarted node is still starting up. */
    private boolean mayStillTrigger() {
        return isGossipSpreading() || settling.isAnyNodeRestarting() || awaitsFailureDetection();
    }

    /** Returns whether a step waits for the failure detectors, and they have not had their time yet. */
    private boolean awaitsFailureDetection() {
        var detection = RingHealth.detectionTime(parts.scenario().model()).multipliedBy(2);
        return timeline.conditions().stream().anyMatch(Condition::dependsOnLiveness)
                && settling.wasDisturbedWithin(detection);
    }

    /**
     * Waits for gossip to spread the last step, then schedules the follow-up operations. Returns false if there are
     * none, or if the run was stopped before the nodes could agree.
     */
    private boolean awaitGossipAndScheduleFollowUps() {
        awaitMessageFaults();
        var end = limits.endOfWait(GOSSIP_WAIT_MAX);
        while (ring.now().compareTo(end) < 0 && isConverging() && !parts.progress.isStopped()) {
            parts.scheduledChecks.runDue(ring.now());
            ring.runUntil(parts.progress::pollStopped, SettlingPhase.STEP);
        }
        return !parts.progress.isStopped() && parts.operations.scheduleFollowUps();
    }

    private boolean isConverging() {
        return settling.faultFreeSince().isPresent() && !settling.isAgreed();
    }

    /** Waits a limited time for the faults with {@code next:} to match their messages, and then ends them. */
    private void awaitMessageFaults() {
        if (parts.faults.isActive(Fault::awaitsMessages)) {
            ring.runUntil(
                    () -> !parts.faults.isActive(Fault::awaitsMessages) || parts.progress.pollStopped(),
                    MESSAGE_WAIT_MAX);
            parts.faults.endFaults(Fault::awaitsMessages);
        }
    }
}
