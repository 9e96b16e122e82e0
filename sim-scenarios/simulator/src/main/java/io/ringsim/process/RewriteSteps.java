package io.ringsim.process;

import io.ringsim.hardware.NodeDisks;
import io.ringsim.resource.Capacity;
import io.ringsim.resource.Capacity.Use;
import io.ringsim.setup.Shortcut;
import io.ringsim.storage.sized.RewritePacer;
import io.ringsim.storage.sized.StorageSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Charges the cleanups and compactions of one node's size-only tables to its CPU and its throttle, and lets them take
 * {@linkplain PacedSteps large steps} while the ring is in a steady state.
 */
final class RewriteSteps implements RewritePacer {
    /** Large steps begin only after this much steady state, because they would hide the effect of a short fault. */
    private static final Duration STEADY_MIN = Duration.ofSeconds(10);

    private static final Duration STEP_MAX = Duration.ofMinutes(5);
    private static final long STEP_BYTES_MIN = 1 << 20;
    private static final long GIBIBYTE = 1 << 30;

    private final RunningRing ring;
    private final RunningNode node;
    private final Capacity throttle = new Capacity(now -> 1);
    private PacedSteps.@Nullable Step step;

    RewriteSteps(RunningRing ring, RunningNode node) {
        this.ring = ring;
        this.node = node;
    }

    @Override
    public boolean pace(long bytes, int threads, StorageSettings settings, LongConsumer onEnd) {
        boolean isSteady =
                ring.usesShortcut(Shortcut.LARGE_STEPS) && ring.steadyState().hasLasted(STEADY_MIN);
        if (!isSteady || bytes < PacedSteps.TRANSFER_BYTES_MIN) {
            return false;
        }
        if (step != null) {
            step.cancel(); // the disk has abandoned the rewrites of the previous step
        }
        var disk = node.sizedDisk().queue().resource();
        double diskNanosPerByte = (double) settings.copyNanos(GIBIBYTE) / GIBIBYTE;
        var copy = new PacedSteps.Transfer() {
            @Override
            public List<Use> uses() {
                long now = ring.simulation().clock().nanos();
                return List.of(
                        new Use(throttle, nanosPerByte(threads, settings)),
                        disk.preparePacedTransfer(now, diskNanosPerByte),
                        node.cpu().queue().preparePacedTransfer(now, cpuNanosPerByte()));
            }

            @Override
            public void onRate(PacedSteps.Step running, double rate) {
                if (rate != running.rate()) {
                    ring.beforeWork(node);
                }
            }

            @Override
            public void onEnd(long length) {
                step = null;
                onEnd.accept(length);
            }
        };
        step = ring.pacer().steps().start(copy, bytes, STEP_BYTES_MIN, STEP_MAX.toNanos());
        ring.wakeAfterSteadyState(node.id());
        return true;
    }

    boolean hasStep() {
        return step != null;
    }

    @Override
    public long startSlice(long bytes, int threads, StorageSettings settings) {
        long now = ring.simulation().clock().nanos();
        long cpuEnd = now;
        for (int i = 0; i < threads; i++) {
            cpuEnd = node.cpu().queue().submitBulk(now, (long) (cpuNanosPerByte() * bytes / threads));
        }
        return Math.max(cpuEnd - now, (long) (bytes * nanosPerByte(threads, settings)));
    }

    /**
     * Returns the time to rewrite a byte. Each thread uses at most one core. Together, the threads get the part of the
     * throttle that the compaction of background writes leaves, but at least half of the throttle.
     */
    private double nanosPerByte(int threads, StorageSettings settings) {
        double limit = (double) NodeDisks.orUnlimited(settings.cleanupBytesPerSecond());
        double availableRate = Math.max(limit / 2, limit - ring.traffic().compactionRate(node.id()));
        return Math.max(1e9 / availableRate, cpuNanosPerByte() / threads);
    }

    private double cpuNanosPerByte() {
        return node.sizedDisk().rewriteCost() * node.settings().costs().rewriteNanos(GIBIBYTE) / GIBIBYTE;
    }

    @Override
    public void end() {
        if (step != null) {
            step.endAfter(0);
            ring.pacer().steps().updateSoon();
        }
    }
}
