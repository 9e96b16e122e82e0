package io.ringsim.scenario.hosts;

import io.ringsim.scenario.log.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The start and end times of the steps of a scenario with hosts. An end is noticed at the next {@link #poll}. */
final class HostStepLog {
    private record Entry(String label, Duration started, BooleanSupplier isOver, Optional<Duration> ended) {}

    private final Supplier<Duration> clock;
    private final List<Entry> entries = new ArrayList<>();

    HostStepLog(Supplier<Duration> clock) {
        this.clock = clock;
    }

    void started(String label, BooleanSupplier isOver) {
        entries.add(new Entry(label, clock.get(), isOver, Optional.empty()));
    }

    void poll() {
        entries.replaceAll(step -> step.ended().isEmpty() && step.isOver().getAsBoolean()
                ? new Entry(step.label(), step.started(), step.isOver(), Optional.of(clock.get()))
                : step);
    }

    /** Returns the steps in the order of their starts. A step that is not over lasts until now. */
    List<RunResult.StepRun> steps() {
        return entries.stream()
                .map(step -> new RunResult.StepRun(
                        step.label(), step.started(), step.ended().orElseGet(clock)))
                .toList();
    }
}
