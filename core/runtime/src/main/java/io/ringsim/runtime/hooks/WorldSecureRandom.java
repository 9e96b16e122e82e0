package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.security.SecureRandom;
import java.security.SecureRandomSpi;
import org.apiguardian.api.API;

/**
 * The class that the Java agent instantiates in place of {@code SecureRandom}. It uses the simulation's generator
 * inside a simulation, and a real {@code SecureRandom} otherwise.
 */
@RealWorld("uses a real SecureRandom outside a simulation")
@API(status = API.Status.INTERNAL)
public final class WorldSecureRandom extends SecureRandom {
    private static final long serialVersionUID = 1L;

    public WorldSecureRandom() {
        super(new Source(), null);
    }

    public WorldSecureRandom(byte[] seed) {
        this();
        setSeed(seed);
    }

    /** Looks up the current simulation on every call. */
    @RealWorld("uses a real SecureRandom outside a simulation")
    private static final class Source extends SecureRandomSpi {
        private static final long serialVersionUID = 1L;

        private final SecureRandom real = new SecureRandom();

        @Override
        protected void engineSetSeed(byte[] seed) {
            real.setSeed(seed);
        }

        @Override
        protected void engineNextBytes(byte[] bytes) {
            var world = World.current();
            if (world == null) {
                real.nextBytes(bytes);
            } else {
                world.unseededRandom().nextBytes(bytes);
            }
        }

        @Override
        protected byte[] engineGenerateSeed(int length) {
            var bytes = new byte[length];
            engineNextBytes(bytes);
            return bytes;
        }
    }
}
