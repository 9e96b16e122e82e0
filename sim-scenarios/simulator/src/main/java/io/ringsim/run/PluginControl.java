package io.ringsim.run;

import io.ringsim.file.StepReader;
import io.ringsim.plugin.Plugin;
import io.ringsim.plugin.PluginWatchdog;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Step;
import io.ringsim.sim.FaultContext;
import io.ringsim.sim.SimulatedRing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Executes the calls that a plug-in makes on the ring. The checks must know of every change of the ring, so injected
 * faults are recorded by the {@link FaultInjector}, and all other changes are rejected.
 */
record PluginControl(RunParts parts, Caller caller) implements RingControl, FaultContext {
    enum Caller {
        /** A fault plug-in, which may inject faults. */
        FAULT,
        /** A metric, or an invariant with {@code every:}, which may only read the ring. */
        READ_ONLY,
        /** An invariant of the settled ring, which may also wait. */
        FINAL_INVARIANT
    }

    @Override
    public SimulatedRing ring() {
        return new RingHandle(this, () -> {});
    }

    @Override
    public Randomness random() {
        return injector().random();
    }

    @Override
    public void inject(Duration delay, String step) {
        if (StepReader.isSettingChange(step)) {
            changeSettings(delay, step);
        } else {
            injector().inject(delay, step);
        }
    }

    @Override
    public void changeSettings(String keys) {
        changeSettings(Duration.ZERO, "{ " + keys + " }");
    }

    private void changeSettings(Duration delay, String step) {
        injector().schedule(delay, step, taskOf(parts.parseStep(step)));
    }

    private Runnable taskOf(List<Step.Action> actions) {
        return () -> actions.forEach(action -> parts.dispatcher.start(new Step(new Step.At(parts.ring.now()), action)));
    }

    @Override
    public Consumer<Duration> inject(Fault fault) {
        return injector().injectNow(fault);
    }

    @Override
    public Consumer<Duration> inject(String keys) {
        return inject(injector().parse("{ " + keys + " }"));
    }

    @Override
    public void clear(Predicate<Fault> filter) {
        injector().endFaults(filter);
    }

    @Override
    public FaultInjector injector() {
        if (caller != Caller.FAULT) {
            throw new IllegalStateException(
                    "a metric or an invariant cannot inject or clear a fault; use a fault plug-in");
        }
        return parts.faults;
    }

    @Override
    public boolean runUntil(BooleanSupplier condition, Optional<Duration> within) {
        if (caller != Caller.FINAL_INVARIANT) {
            throw new IllegalStateException("a plug-in cannot wait while the timeline runs; "
                    + (caller == Caller.FAULT
                            ? "use context.inject with a delay"
                            : "remove the wait, or the key every"));
        }
        var limit = parts.scenario().limits().virtual();
        if (parts.ring.now().compareTo(limit) > 0) {
            throw new IllegalStateException("a plug-in cannot wait beyond limits.virtual");
        }
        BooleanSupplier watched =
                () -> PluginWatchdog.call("the condition of a plug-in", Plugin.class, condition::getAsBoolean);
        return PluginWatchdog.excuse(() -> parts.ring.runUntil(watched, within.orElse(limit)));
    }

    @Override
    public ScriptedRun requireScriptedRun(String action) {
        throw new IllegalStateException("a plug-in cannot " + action + "; do that in the scenario");
    }
}
