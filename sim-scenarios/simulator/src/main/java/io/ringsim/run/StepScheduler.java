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
import java.util.stream.Stream;

/** Starts each step of a timeline when its trigger fires, and records when the steps start and end. */
final class StepScheduler implements RunListener.Timeline {

    /** The time without a step or a change of a fault after which a step stops waiting for the ring. */
    private static final Duration RING_WAIT_MAX = Duration.ofMinutes(5);

    private record Started(String label, Duration at, List<StepProgress> parts) {}

    private record Timer(int step, Runnable task) {}

    private final List<Step> steps;
    private StepOrder order;
    private final Observations run;
    private final RunLog log;
    private final RunSchedule agenda;
    private final SettlingTracker settling;
    private final Function<Step, StepProgress> execute;
    private final SortedSet<Integer> awaitingSteps = new TreeSet<>();
    private final SortedMap<Integer, Condition> awaitingConditions = new TreeMap<>();

    /** The steps that wait for the live nodes to agree on the ring, with the time since which they do. */
    private final SortedMap<Integer, Duration> awaitingRing = new TreeMap<>();

    private final SortedMap<Integer, StepProgress> running = new TreeMap<>();
    private final List<Timer> timers = new ArrayList<>();
    private final BitSet armed = new BitSet();
    private final BitSet begun = new BitSet();
    private final BitSet finished = new BitSet();
    private final BitSet omitted = new BitSet();
    private final boolean hasLivenessConditions;

    /** The steps in the order of their start, by the index of their first part. */
    private final Map<Integer, Started> started = new LinkedHashMap<>();

    StepScheduler(
            List<Step> steps,
            Observations run,
            RunLog log,
            RunSchedule agenda,
            SettlingTracker settling,
            Function<Step, StepProgress> execute) {
        this.steps = new ArrayList<>(steps);
        this.order = new StepOrder(steps);
        this.run = run;
        this.log = log;
        this.agenda = agenda;
        this.settling = settling;
        this.execute = execute;
        this.hasLivenessConditions =
                steps.stream().flatMap(step -> step.start().guard().stream()).anyMatch(Condition::isAboutLiveness);
    }

    void begin() {
        awaitTriggersFrom(0);
    }

    /** Cancels the pending steps that an amended timeline omits, and adds its new steps. Equal steps can differ in identity. */
    void amend(List<Step> amended) {
        Set<Step> added = Collections.newSetFromMap(new IdentityHashMap<>());
        added.addAll(amended);
        int previousCount = steps.size();
        for (int i = 0; i < previousCount; i++) {
            if (!begun.get(i) && !added.contains(steps.get(i))) {
                cancel(i);
            }
        }
        steps.forEach(added::remove);
        amended.stream().filter(added::contains).forEach(steps::add);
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
        begun.set(index);
        finished.set(index);
        omitted.set(index);
    }

    @Override
    public List<Step> pending() {
        return IntStream.range(0, steps.size())
                .filter(index -> !begun.get(index))
                .mapToObj(steps::get)
                .toList();
    }

    @Override
    public boolean hasOperationsLeft() {
        for (int i = finished.nextClearBit(0); i < steps.size(); i = finished.nextClearBit(i + 1)) {
            if (steps.get(i).action() instanceof OperatorAction) {
                return true;
            }
        }
        return !run.ring().unfinishedOperations().isEmpty();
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
            if (topologyChangeBefore(index).isPresent() && !RingAgreement.isReached(run.ring())) {
                awaitingRing.put(index, now());
            } else {
                trigger(index);
            }
        });
    }

    private void trigger(int index) {
        steps.get(index)
                .start()
                .guard()
                .filter(any -> steps.get(index).start() instanceof Step.Relative)
                .ifPresentOrElse(guard -> await(index, guard), () -> start(index));
    }

    private void await(int index, Condition written) {
        var condition = written.startWaiting(now());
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
        boolean isAgreed = !awaitingRing.isEmpty() && RingAgreement.isReached(run.ring());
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
                if (awaitingConditions.containsKey(index) && holds(index)) {
                    awaitingConditions.remove(index);
                    if (steps.get(index).start() instanceof Step.When when
                            && !when.delay().isZero()) {
                        schedule(index, now().plus(when.delay()));
                    } else {
                        start(index);
                    }
                    agenda.runDue(now());
                } else if (awaitingConditions.containsKey(index)
                        && awaitingConditions.get(index).hasExpired(now())) {
                    expire(index, awaitingConditions.get(index));
                }
            }
            running.forEach((index, progress) -> finished.set(index, progress.isFinished()));
            running.keySet().removeIf(finished::get);
            hasReleased = awaitingSteps.removeIf(this::release);
        } while (hasReleased);
    }

    private boolean holds(int index) {
        var start = steps.get(index).start();
        var condition = requireNonNull(awaitingConditions.get(index));
        armed.set(index, armed.get(index) || start instanceof Step.Relative || condition.isArmed(run));
        return armed.get(index) && condition.holds(run);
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
                .anyMatch(entry -> kind.test(entry.getValue()) && holds(entry.getKey()));
    }

    /** Schedules a step if the steps that it waits for have started or finished. Returns whether they have. */
    private boolean release(int index) {
        var start = (Step.Relative) steps.get(index).start();
        boolean isDue = order.awaitedBy(index).orElseThrow().isIn(start instanceof Step.After ? finished : begun);
        if (isDue) {
            schedule(index, now().plus(start.delay()));
            agenda.runDue(now());
        }
        return isDue;
    }

    private void start(int index) {
        var step = steps.get(index);
        begun.set(index);
        if (step.ifPresent() && !isPresent(step)) {
            log.leaveOut(step, "the node is not in the ring");
            finished.set(index);
            return;
        }
        var progress = execute.apply(step);
        running.put(index, progress);
        record(order.partsOf(index).from(), step, progress);
    }

    /** A fault can also target a node that is still joining. */
    private boolean isPresent(Step step) {
        return step.node()
                .flatMap(run::find)
                .filter(node -> (step.action() instanceof Fault || step.action() instanceof OperatorAction.Resume)
                        ? node.isPresent()
                        : node.ownsTokens())
                .isPresent();
    }

    /** Records a step that a test or an interactive user has started now. */
    void add(Step step, StepProgress progress) {
        record(steps.size() + started.size(), step, progress);
    }

    private void record(int index, Step step, StepProgress progress) {
        settling.begun();
        started.computeIfAbsent(index, any -> new Started(step.label(), now(), new ArrayList<>()))
                .parts()
                .add(progress);
    }

    /** Returns the conditions for which steps are waiting. */
    Collection<Condition> conditions() {
        return awaitingConditions.values();
    }

    /** Describes the trigger of a step that has not started, or returns empty if all have. */
    Optional<String> untriggered() {
        return Stream.concat(
                        conditions().stream().map(condition -> "when " + condition.text()),
                        awaitingSteps.stream()
                                .map(index -> steps.get(index).label() + " waits for "
                                        + steps.get(order.awaitedBy(index)
                                                        .orElseThrow()
                                                        .from())
                                                .label()))
                .findFirst()
                .or(() -> begun.stream()
                        .filter(index -> !omitted.get(index)
                                && !started.containsKey(order.partsOf(index).from()))
                        .mapToObj(index -> steps.get(index).label() + " found none of its nodes in the ring")
                        .findFirst());
    }

    /** Returns the steps that have started, in that order. A step that is still in progress ends now. */
    List<RunResult.StepRun> steps() {
        return started.values().stream()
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
        return run.ring().now();
    }
}
