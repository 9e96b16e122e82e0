package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.util.Random;
import org.apiguardian.api.API;

/**
 * The class that the Java agent instantiates in place of {@code Random}. An unseeded instance uses the generator of the
 * calling thread's simulation, so even an instance in a static field is deterministic. A seeded instance behaves like a
 * normal {@code Random}.
 */
@RealWorld("behaves like java.util.Random outside a simulation")
@API(status = API.Status.INTERNAL)
public final class WorldRandom extends Random {
    private static final long serialVersionUID = 1L;

    /** Whether the caller has set a seed. */
    private boolean seeded;

    public WorldRandom() {
        this.seeded = false;
    }

    public WorldRandom(long seed) {
        super(seed);
        this.seeded = true;
    }

    @Override
    public synchronized void setSeed(long seed) {
        super.setSeed(seed);
        seeded = true;
    }

    @Override
    protected int next(int bits) {
        var world = seeded ? null : World.current();
        return world == null ? super.next(bits) : (int) (world.unseededRandom().nextLong() >>> (Long.SIZE - bits));
    }

    @Override
    public synchronized double nextGaussian() {
        var world = seeded ? null : World.current();
        return world == null ? super.nextGaussian() : world.unseededRandom().nextGaussian();
    }
}
