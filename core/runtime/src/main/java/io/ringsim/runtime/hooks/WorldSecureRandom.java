package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.SecureRandomParameters;
import java.security.SecureRandomSpi;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The class that the Java agent uses in place of {@code SecureRandom}, also as a superclass. It wraps a real
 * {@code SecureRandom}, and takes its bytes from the simulation's generator inside a simulation.
 */
@RealWorld("uses a real SecureRandom outside a simulation")
@API(status = API.Status.INTERNAL)
public class WorldSecureRandom extends SecureRandom {
    private static final long serialVersionUID = 1L;

    /** Null if a subclass has a custom source. */
    private @Nullable Source source;

    public WorldSecureRandom() {
        this(new SecureRandom());
    }

    public WorldSecureRandom(byte[] seed) {
        this(new SecureRandom(seed));
    }

    WorldSecureRandom(SecureRandom real) {
        var source = new Source(real);
        super(source, real.getProvider());
        this.source = source;
    }

    /** Creates the generator of a subclass that has a custom source, which is not replaced. */
    protected WorldSecureRandom(SecureRandomSpi source, Provider provider) {
        super(source, provider);
    }

    /** Returns the algorithm of the wrapped generator. A subclass does not report it, as in the JDK. */
    @Override
    public String getAlgorithm() {
        boolean isSubclass = getClass() != WorldSecureRandom.class;
        return source == null || isSubclass ? super.getAlgorithm() : source.real.getAlgorithm();
    }

    /** Keeps no second value in a simulation, unlike {@code Random}, because the next simulation would receive it. */
    @Override
    public synchronized double nextGaussian() {
        var world = source == null || source.isSeeded ? null : World.current();
        return world == null ? super.nextGaussian() : world.unseededRandom().nextGaussian();
    }

    /** Looks up the current simulation on every call. {@code SecureRandom} synchronizes the calls. */
    @RealWorld("uses a real SecureRandom outside a simulation")
    private static final class Source extends SecureRandomSpi {
        private static final long serialVersionUID = 1L;

        private final SecureRandom real;
        private boolean isUsed;

        /** Whether the caller's seed decides the bytes, as with a SHA1PRNG that is seeded before its first use. */
        private boolean isSeeded;

        Source(SecureRandom real) {
            this.real = real;
        }

        @Override
        protected void engineSetSeed(byte[] seed) {
            real.setSeed(seed);
            isSeeded |= !isUsed && real.getAlgorithm().equalsIgnoreCase("SHA1PRNG");
        }

        @Override
        protected void engineNextBytes(byte[] bytes) {
            isUsed = true;
            var world = isSeeded ? null : World.current();
            if (world == null) {
                real.nextBytes(bytes);
            } else {
                world.unseededRandom().nextBytes(bytes);
            }
        }

        @Override
        protected void engineNextBytes(byte[] bytes, SecureRandomParameters parameters) {
            real.nextBytes(bytes, parameters); // also checks the parameters
            if (World.current() != null) {
                engineNextBytes(bytes);
            }
        }

        @Override
        protected byte[] engineGenerateSeed(int length) {
            var world = World.current();
            if (world == null) {
                return real.generateSeed(length);
            }
            var bytes = new byte[length];
            world.unseededRandom().nextBytes(bytes);
            return bytes;
        }

        @Override
        protected void engineReseed(@Nullable SecureRandomParameters parameters) {
            if (parameters == null) {
                real.reseed();
            } else {
                real.reseed(parameters);
            }
        }

        @Override
        protected @Nullable SecureRandomParameters engineGetParameters() {
            return real.getParameters();
        }

        @Override
        public String toString() {
            return real.toString();
        }
    }
}
