package io.ringsim.deployment;

import io.ringsim.resource.Capacity;
import io.ringsim.resource.Capacity.Use;
import io.ringsim.setup.Shortcut;
import io.ringsim.storage.sized.CleanupPacer;
import io.ringsim.storage.sized.StorageSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Lets the cleanup of one node take {@linkplain PacedSteps large steps} while the ring is in a steady state. */
final class CleanupSteps implements CleanupPacer {
    /** Ordinary slices show the effect of a fault, which can be short. */
    private static final Duration STEADY_MIN = Duration.ofSeconds(10);

    private static final Duration STEP_MAX = Duration.ofMinutes(5);
    private static final long STEP_BYTES_MIN = 1 << 20;
    private static final long GIBIBYTE = 1 << 30;

    private final RunningRing ring;
    private final RingNode node;
    private final Capacity throttle = new Capacity(now -> 1);
    private PacedSteps.@Nullable Step step;

    CleanupSteps(RunningRing ring, RingNode node) {
        this.ring = ring;
        this.node = node;
    }

    @Override
    public boolean pace(long bytes, StorageSettings settings, LongConsumer onEnd) {
        boolean isSteady = ring.uses(Shortcut.LARGE_STEPS) && ring.steadyState().hasLasted(STEADY_MIN);
        if (!isSteady || bytes < PacedSteps.TRANSFER_BYTES_MIN) {
            return false;
        }
        var disk = node.sizedDisk().queue().resource();
        double throttledNanos =
                Math.max(1.0, (double) settings.cleanupTime(GIBIBYTE).toNanos()) / GIBIBYTE;
        double diskNanos = (double) settings.copyNanos(GIBIBYTE) / GIBIBYTE;
        var copy = new PacedSteps.Transfer() {
            @Override
            public List<Use> uses() {
                long now = ring.simulation().clock().nanos();
                return List.of(new Use(throttle, throttledNanos), disk.use(now, diskNanos));
            }

            @Override
            public void onEnd(long length) {
                step = null;
                onEnd.accept(length);
            }
        };
        step = ring.pacer().steps().start(copy, bytes, STEP_BYTES_MIN, STEP_MAX.toNanos());
        return true;
    }

    /** Ends the running step, if any, with the bytes that it has copied. */
    void end() {
        if (step != null) {
            step.endAfter(0);
            ring.pacer().steps().updateSoon();
        }
    }
}
