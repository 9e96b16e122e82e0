package io.ringsim.run;

import io.ringsim.check.RingInvariants;
import io.ringsim.metric.Period;
import io.ringsim.node.Mode;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.scenario.Step;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Tracks whether a ring has settled: since when it has been free of faults, and which activities are unfinished. */
final class SettlingTracker {
    /** An operation that did not complete and is waiting for its retry. */
    private record PendingRetry(Step step, String reason) {}

    /**
     * The time allowed for a host to join by itself. It suffices to reconnect after a partition, and to retry a failed
     * join.
     */
    private static final Duration JOINING_MAX = Duration.ofMinutes(4);

    private final RunningRing ring;
    private final FaultInjector faults;
    private final List<PendingRetry> retries = new ArrayList<>();
    private List<Period> extension = List.of();
    private int pendingStepCount;
    private Duration lastStepTime = Duration.ZERO;

    SettlingTracker(RunningRing ring, FaultInjector faults) {
        this.ring = ring;
        this.faults = faults;
    }

    /** Records that a timed step is pending. */
    void addPendingStep() {
        pendingStepCount++;
    }

    /** Withdraws a pending step. */
    void removePendingStep() {
        pendingStepCount--;
    }

    void setExtension(Period period) {
        extension = List.of(period);
    }

    /** Returns the time that the {@link AfterPhase} has added, if any. */
    List<Period> extension() {
        return extension;
    }

    void onStepStarted() {
        lastStepTime = ring.now();
    }

    void addPendingRetry(Step step, String reason) {
        retries.add(new PendingRetry(step, reason));
    }

    void removePendingRetry(Step step) {
        retries.removeIf(retry -> retry.step().equals(step));
    }

    boolean hasPendingRetry(Predicate<Step> filter) {
        return retries.stream().map(PendingRetry::step).anyMatch(filter);
    }

    /** Returns the time since which no fault has been active and no timed step pending, or empty if either still is. */
    Optional<Duration> faultFreeSince() {
        return pendingStepCount > 0 ? Optional.empty() : faults.faultFreeSince().map(this::notBeforeLastStep);
    }

    /**
     * Returns the time of the last step or change of a fault, or empty if another is still scheduled. Faults without an
     * end may still be active.
     */
    Optional<Duration> undisturbedSince() {
        return pendingStepCount > 0 || faults.isAnyEndScheduled()
                ? Optional.empty()
                : Optional.of(notBeforeLastStep(faults.lastChange()));
    }

    /** Like {@link #undisturbedSince}, but ignores the restarts with which the simulated operator prepares a retry. */
    Optional<Duration> lastScenarioChange() {
        return undisturbedSince().map(any -> notBeforeLastStep(faults.lastScenarioChange()));
    }

    private Duration notBeforeLastStep(Duration time) {
        return time.compareTo(lastStepTime) > 0 ? time : lastStepTime;
    }

    /**
     * Returns whether all restarted nodes are up and all ring views agree. Without an active fault, the liveness views
     * must also be accurate.
     */
    boolean isAgreed() {
        if (isAnyNodeRestarting()) {
            return false;
        }
        ring.deliverPending();
        return RingInvariants.holds(RingInvariants.viewsAgree(ring))
                && (faultFreeSince().isEmpty() || RingInvariants.holds(RingInvariants.livenessIsKnown(ring)));
    }

    boolean isAnyNodeRestarting() {
        return ring.nodes().stream().anyMatch(node -> node.isRestartPending() || isStartingMember(node));
    }

    private static boolean isStartingMember(RunningNode node) {
        boolean isStarting = node.isRunning() && node.mode() == Mode.STARTING && !node.isMemberInSurvey();
        return isStarting && node.disk().stage() == NodeRecord.Stage.COMPLETED;
    }

    /** Returns whether a host is starting or joining by itself, and may still succeed because the last change was recent. */
    boolean isAnyHostJoining() {
        return ring.deployment().joinsAutomatically()
                && ring.nodes().stream().anyMatch(SettlingTracker::isJoining)
                && wasDisturbedWithin(JOINING_MAX);
    }

    private static boolean isJoining(RunningNode node) {
        return node.isRunning() && node.isPresent() && (node.mode() == Mode.STARTING || node.mode() == Mode.JOINING);
    }

    /** Returns whether a step or a change of a fault has occurred in the given time before now, or is still scheduled. */
    boolean wasDisturbedWithin(Duration time) {
        return undisturbedSince()
                .filter(since -> since.plus(time).compareTo(ring.now()) < 0)
                .isEmpty();
    }

    /** Returns one message for each unfinished activity. */
    List<String> unfinishedActivities() {
        var activities = new ArrayList<String>();
        ring.unfinishedOperations().forEach(operation -> activities.add(describeRunning(operation)));
        retries.forEach(
                retry -> activities.add(retry.step().action().name() + " has not completed: " + retry.reason()));
        ring.nodes().stream()
                .filter(RunningNode::isRestartPending)
                .forEach(node -> activities.add(node + " cannot start"));
        ring.deliverPending();
        activities.addAll(RingInvariants.problems(RingInvariants.viewsAgree(ring)));
        activities.addAll(RingInvariants.problems(RingInvariants.livenessIsKnown(ring)));
        activities.addAll(RingInvariants.problems(RingInvariants.nothingLeaks(ring, ring.queryOpenResources())));
        return activities;
    }

    private static String describeRunning(TrackedOperation operation) {
        return operation.name() + " " + operation.node() + " is still running: " + operation.describeStep();
    }
}
