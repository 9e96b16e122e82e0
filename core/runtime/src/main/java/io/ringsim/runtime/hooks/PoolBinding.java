package io.ringsim.runtime.hooks;

import io.ringsim.runtime.World;
import io.ringsim.runtime.library.AkkaNames;
import java.lang.ref.WeakReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the executor that stands in for a pool. Each simulation has its own, so a pool in a static field works in every
 * simulation, and uses real threads outside them. Thread-safe.
 */
final class PoolBinding {
    private final Function<Boolean, WorldExecutor.PoolPolicy> policy;
    private final @Nullable WeakReference<WorldExecutor> owner;
    private final boolean isAlwaysReal;

    /**
     * Binds a pool that is being constructed.
     *
     * @param policy creates the policy for a simulation; its argument tells whether that simulation owns the pool,
     *     that is, created it outside a static initializer
     */
    PoolBinding(Class<?> type, Function<Boolean, WorldExecutor.PoolPolicy> policy) {
        this(type, policy, World.current());
    }

    private PoolBinding(Class<?> type, Function<Boolean, WorldExecutor.PoolPolicy> policy, @Nullable World world) {
        this.policy = policy;
        // The dispatchers of an actor system that is not simulated must not run some of its actors in a simulation.
        this.isAlwaysReal = type.getName().startsWith(AkkaNames.PACKAGE + "dispatch.") && world == null;
        this.owner = world == null || world.initializers().isRunning() ? null : new WeakReference<>(in(world, true));
    }

    /** Binds a pool that no simulation owns. */
    static PoolBinding shared(Supplier<WorldExecutor.PoolPolicy> policy) {
        return new PoolBinding(PoolBinding.class, isOwner -> policy.get(), null);
    }

    /**
     * Returns the executor for the calling thread, or null if the pool's real threads are to be used. While the owner is
     * open, external threads get the owner's executor, which reports their tasks as violations.
     */
    @Nullable
    WorldExecutor simulated() {
        var world = isAlwaysReal ? null : World.current();
        if (world != null) {
            return in(world, false);
        }
        var owned = owner == null ? null : owner.get();
        return owned == null || owned.world().isClosed() ? null : owned;
    }

    private WorldExecutor in(World world, boolean isOwner) {
        return world.stateOf(this, () -> new WorldExecutor(world, policy.apply(isOwner)));
    }
}
