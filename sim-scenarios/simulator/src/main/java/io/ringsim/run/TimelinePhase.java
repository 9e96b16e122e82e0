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
    private boolean areDisksDue;
    private boolean areQuorumsDue;

    TimelinePhase(RunParts parts, RunLimits limits) {
        this.parts = parts;
        this.ring = parts.ring;
        this.invariants = parts.invariants;
        this.timeline = parts.timeline;
        this.settling = parts.settling;
        this.limits = limits;
        ring.listen((now, event) -> areDisksDue |= parts.log.restoresData(event));
        ring.listen((now, event) -> areQuorumsDue |= RunLog.hasRestoredDeadNode(event));
        parts.scenario().workloads().forEach(this::include);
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
            parts.listener.onStart(new RunVerdict(parts).nodes());
            parts.log.began(parts.scenario());
        } finally {
            parts.assertions.reportTo(invariants); // a log begins with the ring, even if the start has failed
        }
        timeline.begin();
        extendForTrafficStages();
        parts.checker
                .comparisonTimes()
                .forEach(dueTime -> parts.scheduledChecks.at(dueTime, () -> parts.checker.compareViews(dueTime)));
        parts.scenario().invariants().forEach(this::schedule);
        parts.scenario().metrics().forEach(this::sample);
        pollHangs();
    }

    /** Keeps the phase going until the declared traffic has passed through all its stages. */
    private void extendForTrafficStages() {
        for (var table : parts.start.design().tables()) {
            for (var rate : List.of(table.traffic().reads(), table.traffic().writes())) {
                if (!rate.length().isZero()) {
                    parts.agenda.at(rate.length(), () -> {});
                }
            }
        }
    }

    /** Keeps the phase going for the duration of a workload that has just started. */
    void include(Workload workload) {
        parts.agenda.at(workload.duration().plus(state == State.NEW ? Duration.ZERO : ring.now()), () -> {});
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
        var limit = runTimeline(this::isOver, () -> false);
        while (limit.isEmpty() && !invariants.hasFatalViolation() && followUp()) {
            limit = runTimeline(this::isOver, () -> false);
        }
        state = limit.isEmpty() ? State.FINISHED : State.RUNNING;
        return limit;
    }

    /** Runs the timeline until a condition is true. Returns the limit that was reached first, if any. */
    Optional<EarlyEnd> runUntil(BooleanSupplier condition) {
        return runTimeline(condition, condition);
    }

    /**
     * Also returns at a given time. That time counts as a pending step, because the caller may then unblock an operation
     * that seems to hang.
     */
    Optional<EarlyEnd> runUntil(BooleanSupplier condition, Duration end) {
        parts.scheduledChecks.at(end, () -> {});
        settling.planned();
        try {
            return runTimeline(() -> condition.getAsBoolean() || ring.now().compareTo(end) >= 0, condition);
        } finally {
            settling.cancelled();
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

            int ended = ring.endedOperations(); // before the checks, which may run the simulation past another end
            checkAfterEvents();
            boolean mayStepBeDue = ring.endedOperations() > ended;
            if (invariants.hasFatalViolation() || (!mayStepBeDue && isFinished.getAsBoolean())) {
                return Optional.empty();
            }
            var limit = limits.reached();
            if (limit.isPresent()) {
                return limit;
            }

            parts.log.clearNewEvents();
            ring.runUntil(() -> pollForEvents(ended) || wakeUp.getAsBoolean(), timeUntilNextTask());
        }
    }

    /** Runs the tasks that are due, handles the operations that have ended, and starts the steps that they trigger. */
    private void runDueSteps() {
        if (timeline.hasProbeTrigger()) {
            timeline.poll(); // first, because the checks below may run the simulation
        }
        parts.watchers.sources().poll(ring::deliverPending);
        parts.agenda.runDue(ring.now());
        parts.scheduledChecks.runDue(ring.now());

        parts.operations.checkEnded();
        amend(); // before the steps that have waited for those operations start
        timeline.poll();
        parts.operations.checkEnded(); // those that were rejected at once
        amend();
    }

    /** Lets the listener cancel and append steps. */
    private void amend() {
        var amended = parts.listener.amend(timeline);
        while (amended.isPresent()) {
            parts.amend(amended.get());
            parts.listener.onAmended(amended.get());
            timeline.amend(amended.get().timeline());
            timeline.poll();
            amended = parts.listener.amend(timeline);
        }
    }

    /** Checks the invariants that the events since the previous call may have broken. */
    private void checkAfterEvents() {
        parts.log.takeMovers().forEach(this::checkPendingRanges);
        if (areQuorumsDue) {
            areQuorumsDue = false;
            parts.clients.checkQuorums();
        }
        parts.clients.reportAnomalies();
        if (areDisksDue) {
            areDisksDue = false;
            for (var workload : parts.clients.withFewWrites()) {
                ring.deliverPending();
                parts.clients.checkDisks(workload);
            }
        }
    }

    private void checkPendingRanges(NodeId mover) {
        var collisions = RingInvariants.tokenCollisions(ring).stream()
                .filter(violation -> violation.nodes().contains(mover))
                .toList();
        if (!collisions.isEmpty()) {
            // The run continues, to show what becomes of the two nodes.
            invariants.report(Check.VIEWS_AGREE, CheckResult.of(1, collisions));
            return;
        }
        var protocol = parts.watchers.protocol();
        BooleanSupplier isGossipTimely = () -> parts.faults.isFaultFreeFor(gossipLag())
                && !hasRestartedRecently()
                && !parts.watchers.quarantines().mayBeQuarantined(mover);
        ring.deliverPending();
        protocol.checkPendingRanges(mover, isGossipTimely, invariants);
        invariants.checkAlways(Check.WRITES_REACH_PENDING_REPLICAS, protocol::writesReachAllReplicas);
    }

    /** Looks for hanging operations, incomplete indexes and missed deadlines, now and periodically. */
    private void pollHangs() {
        parts.rethrowPluginFailure();
        parts.hangs.poll();
        new DiskChecks(ring, parts.log, invariants).checkIndexes();
        limits.pollExpectations();
        parts.scheduledChecks.at(ring.now().plus(HangDetector.INTERVAL), this::pollHangs);
    }

    private void schedule(CustomInvariant custom) {
        custom.every()
                .ifPresent(interval -> parts.scheduledChecks.at(ring.now().plus(interval), () -> {
                    invariants.check(custom, new PluginControl(parts, PluginControl.Caller.READ_ONLY).ring());
                    schedule(custom);
                }));
    }

    private void sample(CustomMetric custom) {
        parts.sample(custom);
        parts.scheduledChecks.at(ring.now().plus(custom.every()), () -> sample(custom));
    }

    private boolean hasRestartedRecently() {
        var since = ring.now().minus(gossipLag());
        return ring.operations().stream()
                .anyMatch(operation -> operation.isRestart()
                        && operation.ended().orElseGet(ring::now).compareTo(since) >= 0);
    }

    /**
     * Returns how long gossip may lag after a fault, until the nodes that lost contact have rediscovered each other.
     */
    private Duration gossipLag() {
        var delay = parts.scenario().model().ringDelay();
        return delay.compareTo(MIN_GOSSIP_LAG) > 0 ? delay : MIN_GOSSIP_LAG;
    }

    private boolean pollForEvents(int endedOperations) {
        return parts.stepClient.poll()
                || parts.statements.poll()
                || parts.progress.afterTurn()
                || parts.progress.keepPace()
                || parts.log.hasNewEvents()
                || ring.endedOperations() > endedOperations
                || timeline.hasLivenessTrigger()
                || (parts.probes.takeNewVisits() && timeline.hasProbeTrigger());
    }

    private Duration timeUntilNextTask() {
        var taskTimes = Stream.concat(
                        Stream.of(parts.agenda.next(), parts.scheduledChecks.next()),
                        timeline.conditions().stream().map(Condition::nextEvaluation))
                .flatMap(Optional::stream);
        var next = Stream.concat(limits.upcoming(), taskTimes)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        var remaining = next.minus(ring.now());
        return (isGossipSpreading() || settling.isAnyHostJoining()) && remaining.compareTo(POLL_INTERVAL) > 0
                ? POLL_INTERVAL
                : remaining;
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
        return isGossipSpreading() || settling.isAnyNodeRestarting() || mayStillBeMarked();
    }

    /** Returns whether a step waits for the failure detectors, and they have not had their time yet. */
    private boolean mayStillBeMarked() {
        var detection = RingHealth.detectionTime(parts.scenario().model()).multipliedBy(2);
        return timeline.conditions().stream().anyMatch(Condition::isAboutLiveness)
                && settling.wasDisturbedWithin(detection);
    }

    /**
     * Waits for gossip to spread the last step, then schedules the follow-up operations. Returns false if there are
     * none.
     */
    private boolean followUp() {
        awaitMessageFaults();
        var end = limits.within(GOSSIP_WAIT_MAX);
        while (ring.now().compareTo(end) < 0 && isConverging() && !parts.progress.isStopped()) {
            parts.scheduledChecks.runDue(ring.now());
            ring.runUntil(parts.progress::isInterrupted, SettlingPhase.STEP);
        }
        return parts.operations.followUp();
    }

    private boolean isConverging() {
        return settling.faultFreeSince().isPresent() && !settling.isAgreed();
    }

    /** Waits a limited time for the faults with {@code next:} to match their messages, and then ends them. */
    private void awaitMessageFaults() {
        if (parts.faults.isActive(Fault::awaitsMessages)) {
            ring.runUntil(
                    () -> !parts.faults.isActive(Fault::awaitsMessages) || parts.progress.isInterrupted(),
                    MESSAGE_WAIT_MAX);
            parts.faults.end(Fault::awaitsMessages);
        }
    }
}
