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
 * by their index.
 *
 * <p>A step passes through those of these waits that its trigger has: for other steps, for a time, for the nodes to
 * agree on an earlier topology change, and for a condition. A step with {@code when:} waits for its delay after the
 * condition. Timers run on the {@link RunSchedule}, and {@link #poll} ends the other waits.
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
    private final SortedSet<Integer> awaitingSteps = new TreeSet<>();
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

    private final boolean hasLivenessConditions;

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
        this.hasLivenessConditions =
                steps.stream().flatMap(step -> step.start().guard().stream()).anyMatch(Condition::isAboutLiveness);
    }

    void begin() {
        awaitTriggersFrom(0);
    }

    /** Cancels the pending steps that an amended timeline omits, and adds its new steps. Equal steps can differ in identity. */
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
                settling.cancelled();
            }
        }
        awaitingRing.remove(index);
        omit(index);
    }

    private void omit(int index) {
        awaitingConditions.remove(index);
        awaitingSteps.remove(index);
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
        for (int i = finishedSteps.nextClearBit(0); i < steps.size(); i = finishedSteps.nextClearBit(i + 1)) {
            if (steps.get(i).action() instanceof OperatorAction) {
                return true;
            }
        }
        return !observations.ring().unfinishedOperations().isEmpty();
    }

    private void awaitTriggersFrom(int first) {
        for (int i = first; i < steps.size(); i++) {
            var start = steps.get(i).start();
            if (start instanceof Step.At at) {
                schedule(i, at.time());
            } else if (start instanceof Step.When when) {
                await(i, when.condition());
            } else {
                awaitingSteps.add(i);
            }
        }
    }

    /** Schedules a task of a step. The ring does not count as settled before it has run. */
    private void setTimer(int index, Duration time, Runnable task) {
        var timer = new Timer(index, () -> {
            settling.cancelled();
            task.run();
        });
        timers.add(timer);
        settling.planned();
        agenda.at(time, timer.task());
    }

    private void schedule(int index, Duration time) {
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
            await(index, start.guard().orElseThrow());
        } else {
            start(index);
        }
    }

    private void await(int index, Condition declaredCondition) {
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
        var reason = "'" + condition.text() + "' did not happen" + stateOf(condition);
        for (int part = index; part < order.partsOf(index).to(); part++) {
            if (part > index && steps.get(part).start().guard().isPresent()) {
                break;
            }
            log.expire(steps.get(part), reason);
            omit(part);
        }
    }

    /** Returns what the first condition for which a step waits has observed, as a suffix for {@link #untriggered}. */
    String observed() {
        return conditions().stream().findFirst().map(StepScheduler::stateOf).orElse("");
    }

    private static String stateOf(Condition condition) {
        return condition.observed().isEmpty() ? "" : " (" + condition.observed() + ")";
    }

    /** Returns the topology change that all live nodes must know before the step starts. */
    private Optional<OperatorAction> topologyChangeBefore(int index) {
        if (!(steps.get(index).start() instanceof Step.After after) || !after.waitsForRing()) {
            return Optional.empty();
        }
        var last = steps.get(order.awaitedBy(index).orElseThrow().to() - 1);
        return last.action() instanceof OperatorAction operation && operation.changesTopology()
                ? Optional.of(operation)
                : Optional.empty();
    }

    /** A partition without an end can keep the nodes apart for ever, and the waiting step may be the one that heals it. */
    private void pollRing() {
        boolean isAgreed = !awaitingRing.isEmpty() && RingAgreement.isReached(observations.ring());
        for (var waiting : new TreeMap<>(awaitingRing).entrySet()) {
            int index = waiting.getKey();
            var limit = now().minus(RING_WAIT_MAX);
            boolean isOverdue = waiting.getValue().compareTo(limit) <= 0
                    && settling.undisturbedSince()
                            .filter(since -> since.compareTo(limit) <= 0)
                            .isPresent();
            if (isOverdue && !isAgreed) {
                log.startWithoutAgreement(topologyChangeBefore(index).orElseThrow(), steps.get(index));
            }
            if (isAgreed || isOverdue) {
                awaitingRing.remove(index);
                trigger(index);
                agenda.runDue(now());
            }
        }
    }

    /** Returns whether a step waits for the live nodes to agree on the ring. */
    boolean isWaitingForRing() {
        return !awaitingRing.isEmpty();
    }

    /** Starts the steps whose triggers have fired, and those that they trigger in turn. */
    void poll() {
        boolean hasReleased;
        do {
            pollRing();
            for (int index : List.copyOf(awaitingConditions.keySet())) {
                pollCondition(index);
            }
            runningSteps.forEach((index, progress) -> finishedSteps.set(index, progress.isFinished()));
            runningSteps.keySet().removeIf(finishedSteps::get);
            hasReleased = awaitingSteps.removeIf(this::scheduleIfDue);
        } while (hasReleased);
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
                schedule(index, now().plus(when.delay()));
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
        armedSteps.set(
                index, armedSteps.get(index) || start instanceof Step.Relative || condition.isArmed(observations));
        return armedSteps.get(index) && condition.holds(observations);
    }

    /** Returns whether a condition such as {@code n1 is up} has become true. Does not run the simulation. */
    boolean hasLivenessTrigger() {
        return hasLivenessConditions && hasTrigger(Condition::isAboutLiveness);
    }

    /** Returns whether a node is at a probe for which a step waits. Does not run the simulation. */
    boolean hasProbeTrigger() {
        return hasTrigger(Reaches.class::isInstance);
    }

    private boolean hasTrigger(Predicate<Condition> kind) {
        return awaitingConditions.entrySet().stream()
                .anyMatch(entry -> kind.test(entry.getValue()) && armAndTest(entry.getKey()));
    }

    /** Schedules a step if the steps that it waits for have started or finished. Returns whether they have. */
    private boolean scheduleIfDue(int index) {
        var start = (Step.Relative) steps.get(index).start();
        boolean isDue =
                order.awaitedBy(index).orElseThrow().isIn(start instanceof Step.After ? finishedSteps : begunSteps);
        if (isDue) {
            schedule(index, now().plus(start.delay()));
            agenda.runDue(now());
        }
        return isDue;
    }

    private void start(int index) {
        var step = steps.get(index);
        begunSteps.set(index);
        if (step.ifPresent() && !isPresent(step)) {
            log.leaveOut(step, "the node is not in the ring");
            finishedSteps.set(index);
            return;
        }
        var progress = stepExecutor.apply(step);
        runningSteps.put(index, progress);
        record(order.partsOf(index).from(), step, progress);
    }

    /** A fault can also target a node that is still joining. */
    private boolean isPresent(Step step) {
        boolean acceptsJoiningNode = step.action() instanceof Fault || step.action() instanceof OperatorAction.Resume;
        return step.node()
                .flatMap(observations::find)
                .filter(node -> acceptsJoiningNode ? node.isPresent() : node.ownsTokens())
                .isPresent();
    }

    /** Records a step that a test or an interactive user has started now. */
    void add(Step step, StepProgress progress) {
        record(steps.size() + stepRecords.size(), step, progress);
    }

    private void record(int index, Step step, StepProgress progress) {
        settling.begun();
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
    Optional<String> untriggered() {
        if (!awaitingConditions.isEmpty()) {
            return Optional.of("when " + conditions().iterator().next().text());
        }
        if (!awaitingSteps.isEmpty()) {
            int index = awaitingSteps.first();
            var awaitedStep = steps.get(order.awaitedBy(index).orElseThrow().from());
            return Optional.of(steps.get(index).label() + " waits for " + awaitedStep.label());
        }
        return begunSteps.stream()
                .filter(index -> !omittedSteps.get(index)
                        && !stepRecords.containsKey(order.partsOf(index).from()))
                .mapToObj(index -> steps.get(index).label() + " found none of its nodes in the ring")
                .findFirst();
    }

    /** Returns the steps that have started, in that order. A step that is still in progress ends now. */
    List<RunResult.StepRun> steps() {
        return stepRecords.values().stream()
                .map(step -> new RunResult.StepRun(
                        step.label(),
                        step.at(),
                        step.parts().stream()
                                .map(part -> part.ended().orElse(now()))
                                .max(Comparator.naturalOrder())
                                .orElseThrow()))
                .toList();
    }

    private Duration now() {
        return observations.ring().now();
    }
}
