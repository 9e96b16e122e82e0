package io.ringsim.run;

import static java.util.Objects.requireNonNull;

import io.ringsim.history.RunListener;
import io.ringsim.history.RunLog;
import io.ringsim.history.RunResult;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.StepOrder;
import io.ringsim.scenario.condition.Reaches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Starts each step of a timeline when its trigger fires, and records when the steps start and end. Steps are identified
 * by their index. Consecutive entries with the same name are the parts of one step, and are recorded together.
 *
 * <p>Depending on its trigger, a step waits for some of the following, in this order: other steps, a time, the
 * agreement of the nodes on an earlier topology change, and a condition. As an exception, a step with {@code when:}
 * waits for its delay after its condition. Timers run on the {@link RunSchedule}, and {@link #poll} ends the other
 * waits.
 */
final class StepScheduler implements RunListener.Timeline {

    /** The time without a step or a change of a fault after which a step stops waiting for the ring. */
    private static final Duration RING_WAIT_MAX = Duration.ofMinutes(5);

    private record StepRecord(String label, Duration at, List<StepProgress> parts) {}

    private record Timer(int step, Runnable task) {}

    private final List<Step> steps;
    private StepOrder order;
    private final Observations observations;
    private final RunLog log;
    private final RunSchedule agenda;
    private final SettlingTracker settling;
    private final Function<Step, StepProgress> stepExecutor;
    private final SortedSet<Integer> awaitingOtherSteps = new TreeSet<>();
    private final SortedMap<Integer, Condition> awaitingConditions = new TreeMap<>();

    /** The steps that wait for the live nodes to agree on the ring, with the time since which they do. */
    private final SortedMap<Integer, Duration> awaitingRing = new TreeMap<>();

    private final SortedMap<Integer, StepProgress> runningSteps = new TreeMap<>();
    private final List<Timer> timers = new ArrayList<>();

    /** The steps whose condition is {@linkplain Condition#isArmed armed}. A condition stays armed. */
    private final BitSet armedSteps = new BitSet();

    private final BitSet begunSteps = new BitSet();
    private final BitSet finishedSteps = new BitSet();

    /** The steps that were cancelled or have expired. They count as begun and finished, so later steps can start. */
    private final BitSet omittedSteps = new BitSet();

    private final boolean hasEventConditions;

    /** The steps in the order of their start, by the index of their first part. */
    private final Map<Integer, StepRecord> stepRecords = new LinkedHashMap<>();

    StepScheduler(
            List<Step> steps,
            Observations observations,
            RunLog log,
            RunSchedule agenda,
            SettlingTracker settling,
            Function<Step, StepProgress> stepExecutor) {
        this.steps = new ArrayList<>(steps);
        this.order = new StepOrder(steps);
        this.observations = observations;
        this.log = log;
        this.agenda = agenda;
        this.settling = settling;
        this.stepExecutor = stepExecutor;
        this.hasEventConditions =
                steps.stream().flatMap(step -> step.start().guard().stream()).anyMatch(StepScheduler::followsEvents);
    }

    void begin() {
        awaitTriggersFrom(0);
    }

    /**
     * Cancels the pending steps that an amended timeline omits, and adds its new steps. Steps are compared by identity,
     * because a timeline can contain equal steps.
     */
    void amend(List<Step> amended) {
        Set<Step> newSteps = Collections.newSetFromMap(new IdentityHashMap<>());
        newSteps.addAll(amended);
        int previousCount = steps.size();
        for (int i = 0; i < previousCount; i++) {
            if (!begunSteps.get(i) && !newSteps.contains(steps.get(i))) {
                cancel(i);
            }
        }
        steps.forEach(newSteps::remove);
        amended.stream().filter(newSteps::contains).forEach(steps::add);
        order = new StepOrder(steps);
        awaitTriggersFrom(previousCount);
    }

    private void cancel(int index) {
        for (var timer : timers) {
            if (timer.step() == index && agenda.cancel(timer.task())) {
                settling.removePendingStep();
            }
        }
        awaitingRing.remove(index);
        omit(index);
    }

    private void omit(int index) {
        awaitingConditions.remove(index);
        awaitingOtherSteps.remove(index);
        begunSteps.set(index);
        finishedSteps.set(index);
        omittedSteps.set(index);
    }

    @Override
    public List<Step> pending() {
        return IntStream.range(0, steps.size())
                .filter(index -> !begunSteps.get(index))
                .mapToObj(steps::get)
                .toList();
    }

    @Override
    public boolean hasOperationsLeft() {
        return hasUnfinished(action -> action instanceof OperatorAction)
                || !observations.ring().unfinishedOperations().isEmpty();
    }

    /** Returns whether a step with such an action is running, or has yet to start. */
    boolean hasUnfinished(Predicate<Step.Action> filter) {
        for (int i = finishedSteps.nextClearBit(0); i < steps.size(); i = finishedSteps.nextClearBit(i + 1)) {
            if (filter.test(steps.get(i).action())) {
                return true;
            }
        }
        return false;
    }

    private void awaitTriggersFrom(int first) {
        for (int i = first; i < steps.size(); i++) {
            var start = steps.get(i).start();
            if (start instanceof Step.At at) {
                scheduleStep(i, at.time());
            } else if (start instanceof Step.When when) {
                awaitCondition(i, when.condition());
            } else {
                awaitingOtherSteps.add(i);
            }
        }
    }

    /** Schedules a task of a step. The ring does not count as settled before it has run. */
    private void setTimer(int index, Duration time, Runnable task) {
        var timer = new Timer(index, () -> {
            settling.removePendingStep();
            task.run();
        });
        timers.add(timer);
        settling.addPendingStep();
        agenda.scheduleAt(time, timer.task());
    }

    private void scheduleStep(int index, Duration time) {
        setTimer(index, time, () -> {
            if (topologyChangeBefore(index).isPresent() && !RingAgreement.isReached(observations.ring())) {
                awaitingRing.put(index, now());
            } else {
                trigger(index);
            }
        });
    }

    private void trigger(int index) {
        var start = steps.get(index).start();
        if (start instanceof Step.Relative && start.guard().isPresent()) {
            awaitCondition(index, start.guard().orElseThrow());
        } else {
            start(index);
        }
    }

    private void awaitCondition(int index, Condition declaredCondition) {
        var condition = declaredCondition.startWaiting(now());
        awaitingConditions.put(index, condition);
        if (condition.deadline().isPresent()) {
            setTimer(index, condition.deadline().get(), () -> {
                if (awaitingConditions.containsKey(index)) {
                    expire(index, condition);
                }
            });
        }
    }

    /** Leaves out a step whose condition has expired, with its parts for the other nodes. */
    private void expire(int index, Condition condition) {
        var reason = "'" + condition.text() + "' did not happen" + describeState(condition);
        for (int part = index; part < order.partsOf(index).to(); part++) {
            if (part > index && steps.get(part).start().guard().isPresent()) {
                break;
            }
            log.logExpiredStep(steps.get(part), reason);
            omit(part);
        }
    }

    /** Returns what the first condition for which a step waits has observed, as a suffix for {@link #describeUntriggeredStep}. */
    String describeObservation() {
        return conditions().stream()
                .findFirst()
                .map(StepScheduler::describeState)
                .orElse("");
    }

    private static String describeState(Condition condition) {
        return condition.observation().isEmpty() ? "" : " (" + condition.observation() + ")";
    }

    /** Returns the topology change that all live nodes must know before the step starts. */
    private Optional<OperatorAction> topologyChangeBefore(int index) {
        if (!(steps.get(index).start() instanceof Step.After after) || !after.waitsForRing()) {
            return Optional.empty();
        }
        var last = steps.get(order.stepsAwaitedBy(index).orElseThrow().to() - 1);
        return last.action() instanceof OperatorAction operation && operation.changesTopology()
                ? Optional.of(operation)
                : Optional.empty();
    }

    /**
     * Triggers the steps that wait for the nodes to agree on the ring. The wait has a timeout, because the waiting step
     * may be the one that heals the partition which prevents the agreement.
     */
    private void pollRing() {
        boolean isAgreed = !awaitingRing.isEmpty() && RingAgreement.isReached(observations.ring());
        for (var waiting : new TreeMap<>(awaitingRing).entrySet()) {
            int index = waiting.getKey();
            boolean isOverdue = hasWaitedTooLong(waiting.getValue());
            if (isOverdue && !isAgreed) {
                log.logStartWithoutAgreement(topologyChangeBefore(index).orElseThrow(), steps.get(index));
            }
            if (isAgreed || isOverdue) {
                awaitingRing.remove(index);
                trigger(index);
                agenda.runDue(now());
            }
        }
    }

    /** Returns whether both the start of a wait and the last disturbance are at least {@link #RING_WAIT_MAX} ago. */
    private boolean hasWaitedTooLong(Duration waitingSince) {
        var cutoff = now().minus(RING_WAIT_MAX);
        return waitingSince.compareTo(cutoff) <= 0
                && settling.undisturbedSince()
                        .filter(since -> since.compareTo(cutoff) <= 0)
                        .isPresent();
    }

    /** Returns whether a step waits for the live nodes to agree on the ring. */
    boolean isWaitingForRing() {
        return !awaitingRing.isEmpty();
    }

    /** Starts the steps whose triggers have fired, and those that they trigger in turn. */
    void poll() {
        boolean hasScheduledStep;
        do {
            pollRing();
            for (int index : List.copyOf(awaitingConditions.keySet())) {
                pollCondition(index);
            }
            runningSteps.forEach((index, progress) -> finishedSteps.set(index, progress.isFinished()));
            runningSteps.keySet().removeIf(finishedSteps::get);
            hasScheduledStep = awaitingOtherSteps.removeIf(this::scheduleIfDue);
        } while (hasScheduledStep);
    }

    /** Starts or expires a step that waits for a condition. An earlier step of the same poll may have ended the wait. */
    private void pollCondition(int index) {
        var condition = awaitingConditions.get(index);
        if (condition == null) {
            return;
        }
        if (armAndTest(index)) {
            awaitingConditions.remove(index);
            if (steps.get(index).start() instanceof Step.When when
                    && !when.delay().isZero()) {
                scheduleStep(index, now().plus(when.delay()));
            } else {
                start(index);
            }
            agenda.runDue(now());
        } else if (awaitingConditions.containsKey(index) && condition.hasExpired(now())) {
            expire(index, condition);
        }
    }

    /** Arms the condition of a step if it can be armed now, and returns whether the armed condition holds. */
    private boolean armAndTest(int index) {
        var start = steps.get(index).start();
        var condition = requireNonNull(awaitingConditions.get(index));
        boolean isArmed = armedSteps.get(index) || start instanceof Step.Relative || condition.isArmed(observations);
        armedSteps.set(index, isArmed);
        return isArmed && condition.holds(observations);
    }

    /**
     * Returns whether a condition such as {@code n1 is up} has become true. May arm conditions, but does not run the
     * simulation.
     */
    boolean hasEventTrigger() {
        return hasEventConditions && armAndTestAny(StepScheduler::followsEvents);
    }

    private static boolean followsEvents(Condition condition) {
        return condition.dependsOnLiveness() || condition.awaitsMessage();
    }

    /** Returns whether a node is at a probe, or has got a message, for which a step waits. Does not run the simulation. */
    boolean hasProbeTrigger() {
        return armAndTestAny(condition -> condition instanceof Reaches || condition.awaitsMessage());
    }

    private boolean armAndTestAny(Predicate<Condition> isOfKind) {
        return awaitingConditions.entrySet().stream()
                .anyMatch(entry -> isOfKind.test(entry.getValue()) && armAndTest(entry.getKey()));
    }

    /** Schedules a step if the steps that it waits for have started or finished. Returns whether they have. */
    private boolean scheduleIfDue(int index) {
        var start = (Step.Relative) steps.get(index).start();
        boolean isDue = order.stepsAwaitedBy(index)
                .orElseThrow()
                .isIn(start instanceof Step.After ? finishedSteps : begunSteps);
        if (isDue) {
            scheduleStep(index, now().plus(start.delay()));
            agenda.runDue(now());
        }
        return isDue;
    }

    private void start(int index) {
        var step = steps.get(index);
        begunSteps.set(index);
        if (step.ifPresent() && !isPresent(step)) {
            log.logLeftOutStep(step, "the node is not in the ring");
            finishedSteps.set(index);
            return;
        }
        var progress = stepExecutor.apply(step);
        runningSteps.put(index, progress);
        recordStart(order.partsOf(index).from(), step, progress);
    }

    /**
     * Returns whether the node of a step is in the ring. For a fault or a resume, a node that is still joining counts
     * too.
     */
    private boolean isPresent(Step step) {
        boolean acceptsJoiningNode = step.action() instanceof Fault || step.action() instanceof OperatorAction.Resume;
        return step.node()
                .flatMap(observations::find)
                .filter(node -> acceptsJoiningNode ? node.isPresent() : node.ownsTokens())
                .isPresent();
    }

    /** Records a step that a test or an interactive user has started now. */
    void add(Step step, StepProgress progress) {
        // The step has no index in the timeline, so it gets one that is beyond all indexes in use.
        recordStart(steps.size() + stepRecords.size(), step, progress);
    }

    private void recordStart(int index, Step step, StepProgress progress) {
        settling.onStepStarted();
        stepRecords
                .computeIfAbsent(index, any -> new StepRecord(step.label(), now(), new ArrayList<>()))
                .parts()
                .add(progress);
    }

    /** Returns the conditions for which steps are waiting. */
    Collection<Condition> conditions() {
        return awaitingConditions.values();
    }

    /** Describes the trigger of a step that has not started, or returns empty if all have. */
    Optional<String> describeUntriggeredStep() {
        if (!awaitingConditions.isEmpty()) {
            return Optional.of("when " + conditions().iterator().next().text());
        }
        if (!awaitingOtherSteps.isEmpty()) {
            int index = awaitingOtherSteps.first();
            var awaitedStep =
                    steps.get(order.stepsAwaitedBy(index).orElseThrow().from());
            return Optional.of(steps.get(index).label() + " waits for " + awaitedStep.label());
        }
        return begunSteps.stream()
                .filter(index -> !omittedSteps.get(index)
                        && !stepRecords.containsKey(order.partsOf(index).from()))
                .mapToObj(index -> steps.get(index).label() + " found none of its nodes in the ring")
                .findFirst();
    }

    /** Returns the steps that have started, in that order. A step that is still in progress ends now. */
    List<RunResult.StepRun> stepRuns() {
        return stepRecords.values().stream()
                .map(step -> new RunResult.StepRun(
                        step.label(),
                        step.at(),
                        step.parts().stream()
                                .map(part -> part.endTime().orElse(now()))
                                .max(Comparator.naturalOrder())
                                .orElseThrow()))
                .toList();
    }

    private Duration now() {
        return observations.ring().now();
    }
}
