package io.ringsim.runtime.hooks;

import io.ringsim.runtime.World;
import io.ringsim.runtime.library.AkkaNames;
import java.lang.ref.WeakReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The link between a thread pool and the {@link WorldExecutor} that stands in for the pool in each simulation. A pool
 * in a static field thus works in every simulation, and uses real threads outside them. Thread-safe.
 *
 * <p>A simulation <em>owns</em> a pool if it created the pool outside a static initializer.
 */
final class PoolBinding {
    private final Function<Boolean, WorldExecutor.PoolPolicy> policyFactory;
    /** The executor in the simulation that owns the pool, or null if no simulation owns the pool. */
    private final @Nullable WeakReference<WorldExecutor> ownerExecutorRef;

    private final boolean isAlwaysReal;

    /**
     * Binds a pool that is being constructed.
     *
     * @param type the class of the pool
     * @param policyFactory creates the policy for a simulation; its argument is whether that simulation owns the pool
     */
    PoolBinding(Class<?> type, Function<Boolean, WorldExecutor.PoolPolicy> policyFactory) {
        this(type, policyFactory, World.current());
    }

    private PoolBinding(
            Class<?> type, Function<Boolean, WorldExecutor.PoolPolicy> policyFactory, @Nullable World world) {
        this.policyFactory = policyFactory;
        // The dispatchers of an actor system that is not simulated must not run some of its actors in a simulation.
        this.isAlwaysReal = type.getName().startsWith(AkkaNames.PACKAGE + "dispatch.") && world == null;
        if (world == null || world.initializers().isRunning()) {
            this.ownerExecutorRef = null;
        } else {
            this.ownerExecutorRef = new WeakReference<>(executorIn(world, /* isOwner= */ true));
        }
    }

    /** Binds a pool that no simulation owns. */
    static PoolBinding shared(Supplier<WorldExecutor.PoolPolicy> policyFactory) {
        return new PoolBinding(PoolBinding.class, isOwner -> policyFactory.get(), /* world= */ null);
    }

    /**
     * Returns the executor for the calling thread, or null if the pool's real threads are to be used. Until the
     * simulation that owns the pool is closed, a thread outside any simulation gets the executor of that simulation,
     * which reports the thread's tasks as violations.
     */
    @Nullable
    WorldExecutor simulatedExecutor() {
        var world = isAlwaysReal ? null : World.current();
        if (world != null) {
            return executorIn(world, /* isOwner= */ false);
        }
        var ownerExecutor = ownerExecutorRef == null ? null : ownerExecutorRef.get();
        return ownerExecutor == null || ownerExecutor.world().isClosed() ? null : ownerExecutor;
    }

    private WorldExecutor executorIn(World world, boolean isOwner) {
        return world.stateOf(this, () -> new WorldExecutor(world, policyFactory.apply(isOwner)));
    }
}
