package io.ringsim.process;

import io.ringsim.resource.Capacity.Use;
import io.ringsim.resource.FairShares;
import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the large steps of all streams, cleanups and compactions of a ring. A step stands for many chunks of a
 * transfer, whose bytes pass continuously at the transfer's fair share of the resources that it uses. A step therefore
 * needs an event only when it ends, or when a resource changes. Lengths are in bytes, and rates in bytes per nanosecond.
 */
final class PacedSteps {
    /**
     * The smallest transfer that takes large steps. A smaller transfer needs few events anyway, and its duration depends
     * on how its pipeline fills and drains, which a constant rate ignores.
     */
    static final long TRANSFER_BYTES_MIN = 128 << 20;

    /** The owner of a step. */
    interface Transfer {
        List<Use> uses();

        /** Called with the step's new rate whenever the rates have been computed. The step still has its old rate. */
        default void onRate(Step step, double rate) {}

        void onEnd(long length);
    }

    /** A running step. */
    final class Step {
        private final Transfer transfer;
        private final long lengthMin;
        private final long deadlineNanos;
        private long length;

        /** The bytes that had passed at {@link #updatedAt}, and the bytes per nanosecond since then. */
        private double passedBytes;

        private double rate;

        private Step(Transfer transfer, long length, long lengthMin, long deadlineNanos) {
            this.transfer = transfer;
            this.length = length;
            this.lengthMin = lengthMin;
            this.deadlineNanos = deadlineNanos;
        }

        long length() {
            return length;
        }

        double passedBytes() {
            return passedBytes + rate * (now() - updatedAt);
        }

        double rate() {
            return rate;
        }

        /** Shortens the step to the given time from now, but not below its minimum length. */
        void endAfter(double nanos) {
            long shorter = Math.max(lengthMin, (long) Math.ceil(passedBytes() + rate * Math.max(0, nanos)));
            length = Math.min(length, shorter);
        }

        /** Removes the step without ending it. */
        void cancel() {
            if (runningSteps.remove(this)) {
                updateSoon();
            }
        }

        /** Returns whether the step has passed, apart from rounding. */
        private boolean isDue() {
            return passedBytes > length - 1;
        }
    }

    private static final long NEVER = Long.MAX_VALUE;

    private final Simulation simulation;
    private final Supplier<List<List<Use>>> unpacedUses;
    private final FairShares shares = new FairShares(this::updateWithin);
    private final List<Step> runningSteps = new ArrayList<>();
    private EventQueue.@Nullable Event nextUpdate;
    private long nextUpdateAt = NEVER;
    private long updatedAt;

    /**
     * Creates the scheduler.
     *
     * @param unpacedUses returns the resources of each stream that sends ordinary chunks
     */
    PacedSteps(Simulation simulation, Supplier<List<List<Use>>> unpacedUses) {
        this.simulation = simulation;
        this.unpacedUses = unpacedUses;
    }

    /** Starts a step, which is shortened if it would take longer than the given nanoseconds. */
    Step start(Transfer transfer, long length, long lengthMin, long nanosMax) {
        advanceSteps();
        var step = new Step(transfer, length, lengthMin, now() + nanosMax);
        runningSteps.add(step);
        updateSoon();
        return step;
    }

    /** Returns the bytes per nanosecond that the running steps leave on some of their resources. */
    double spareRate(List<Use> uses) {
        return shares.spareRate(uses);
    }

    /** Schedules an update in 1 ns, so that the transfers whose steps have just ended can first begin their next ones. */
    void updateSoon() {
        updateWithin(0);
    }

    private void updateWithin(long delayNanos) {
        long nanos = Math.max(1, delayNanos);
        if (nanos < nextUpdateAt - now()) {
            cancelUpdate();
            nextUpdateAt = now() + nanos;
            nextUpdate = simulation.events().schedule(nanos, this::update);
        }
    }

    private void cancelUpdate() {
        if (nextUpdate != null) {
            nextUpdate.cancel();
        }
        nextUpdateAt = NEVER;
    }

    /** Ends the steps that are due, or else computes the rates and waits for the next end. */
    void update() {
        if (nextUpdateAt == NEVER) {
            return; // no step is running, and all resources have been released
        }
        cancelUpdate();
        advanceSteps();
        var dueSteps = runningSteps.stream().filter(Step::isDue).toList();
        if (!dueSteps.isEmpty()) {
            runningSteps.removeIf(Step::isDue);
            dueSteps.forEach(step -> step.transfer.onEnd(step.length));
            updateSoon();
            return;
        }

        var uses = runningSteps.stream().map(step -> step.transfer.uses()).toList();
        var rates = shares.allocate(now(), uses, unpacedUses.get());
        for (int i = 0; i < rates.length; i++) {
            var step = runningSteps.get(i);
            step.transfer.onRate(step, rates[i]);
            step.rate = rates[i];
            step.endAfter((double) (step.deadlineNanos - now()));
            updateWithin((long) Math.ceil((step.length - step.passedBytes) / step.rate));
        }
    }

    private void advanceSteps() {
        if (now() > updatedAt) {
            for (var step : runningSteps) {
                step.passedBytes = step.passedBytes();
            }
            updatedAt = now();
        }
    }

    private long now() {
        return simulation.clock().nanos();
    }
}
