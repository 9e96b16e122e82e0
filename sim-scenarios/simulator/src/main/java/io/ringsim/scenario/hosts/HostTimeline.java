package io.ringsim.scenario.hosts;

import io.ringsim.scenario.HostStep;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.StepOrder;
import io.ringsim.scenario.log.RunResult;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Starts the steps of a scenario with hosts, and records their times. An end is noticed at the next {@link #poll}. */
final class HostTimeline {
    private final List<Step> steps;
    private final StepOrder order;
    private final Agenda agenda;
    private final Function<Step, BooleanSupplier> execute;
    private final SortedSet<Integer> waiting = new TreeSet<>();
    private final SortedMap<Integer, BooleanSupplier> running = new TreeMap<>();
    private final BitSet begun = new BitSet();
    private final BitSet finished = new BitSet();

    /** The steps in the order of their start, by the index of their first part. */
    private final Map<Integer, RunResult.StepRun> runs = new LinkedHashMap<>();

    /**
     * Creates the timeline.
     *
     * @param execute starts a step, and returns the test of whether it is over
     */
    HostTimeline(List<Step> steps, Agenda agenda, Function<Step, BooleanSupplier> execute) {
        this.steps = steps;
        this.order = new StepOrder(steps);
        this.agenda = agenda;
        this.execute = execute;
    }

    void begin() {
        for (int index : order.inDependencyOrder()) {
            if (steps.get(index).start() instanceof Step.At at) {
                agenda.at(at.time(), () -> start(index));
            } else {
                waiting.add(index);
            }
        }
    }

    private void start(int index) {
        var step = steps.get(index);
        running.put(index, execute.apply(step));
        begun.set(index);
        // An outage lasts until a later step starts the host, so that step cannot wait for its end.
        finished.set(
                index,
                step.action() instanceof HostStep.Control control
                        && control.kind().endsProcess());
        extend(index);
        waiting.removeIf(this::release);
    }

    void poll() {
        for (var entry : new TreeMap<>(running).entrySet()) {
            extend(entry.getKey());
            if (entry.getValue().getAsBoolean()) {
                running.remove(entry.getKey());
                finished.set(entry.getKey());
            }
        }
        waiting.removeIf(this::release);
    }

    private void extend(int index) {
        runs.merge(
                order.partsOf(index).from(),
                new RunResult.StepRun(steps.get(index).label(), agenda.now(), agenda.now()),
                (first, now) -> new RunResult.StepRun(first.label(), first.started(), now.ended()));
    }

    private boolean release(int index) {
        var start = (Step.Relative) steps.get(index).start();
        boolean isDue = order.awaitedBy(index).orElseThrow().isIn(start instanceof Step.After ? finished : begun);
        if (isDue) {
            agenda.after(start.delay(), () -> start(index));
        }
        return isDue;
    }

    /** Returns the label of a step that still waits for another. */
    Optional<String> waiting() {
        return waiting.stream().findFirst().map(index -> steps.get(index).label());
    }

    List<RunResult.StepRun> steps() {
        return List.copyOf(runs.values());
    }
}
