package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apiguardian.api.API;

/**
 * Hooks that the Java agent calls in place of unseeded random number generators. On a simulation thread the numbers are
 * generated from the simulation's seed; on other threads the JDK's generators are used. Only instrumented code may call
 * these methods.
 */
@RealWorld("uses the JDK's random number generators outside a simulation")
@API(status = API.Status.INTERNAL)
public final class RandomHooks {
    private static final int SIMULATED_PROCESSORS = 4;

    private RandomHooks() {}

    public static double random() {
        var world = World.current();
        return world == null ? Math.random() : world.unseededRandom().nextDouble();
    }

    /** Returns a version 4 UUID. */
    public static UUID randomUUID() {
        var world = World.current();
        if (world == null) {
            return UUID.randomUUID();
        }
        // The masks set the version (4) and the variant (binary 10) of RFC 4122.
        long high = (world.unseededRandom().nextLong() & 0xFFFF_FFFF_FFFF_0FFFL) | 0x4000L;
        long low = (world.unseededRandom().nextLong() & 0x3FFF_FFFF_FFFF_FFFFL) | 0x8000_0000_0000_0000L;
        return new UUID(high, low);
    }

    public static void shuffle(List<?> list) {
        Collections.shuffle(list, new WorldRandom());
    }

    public static void shuffle(List<?> list, RandomGenerator random) {
        Collections.shuffle(list, generatorFor(random));
    }

    /** Returns the generator to pass to a method of the JDK in place of the given one. */
    public static Random asArgument(Random random) {
        return random instanceof ThreadLocalRandom && World.current() != null ? new WorldRandom() : random;
    }

    /** Returns a seed for a generator that was created without one. */
    public static long seed() {
        var world = World.current();
        return world == null
                ? new SplittableRandom().nextLong()
                : world.unseededRandom().nextLong();
    }

    /** Replaces a generator that has chosen its own seed by one of the same algorithm with a simulated seed. */
    public static RandomGenerator unseeded(RandomGenerator generator) {
        if (World.current() == null || generator instanceof SecureRandom) {
            return wrapIfSecure(generator);
        }
        // Each algorithm of the JDK has the name of its class.
        return RandomGeneratorFactory.of(generator.getClass().getSimpleName()).create(seed());
    }

    /** Wraps a {@code SecureRandom}, which a seed does not make deterministic. */
    public static RandomGenerator wrapIfSecure(RandomGenerator generator) {
        return generator instanceof SecureRandom real ? new WorldSecureRandom(real) : generator;
    }

    public static byte[] getSeed(int length) {
        return World.current() == null ? SecureRandom.getSeed(length) : new WorldSecureRandom().generateSeed(length);
    }

    /** Returns a fixed processor count in a simulation, so that runs do not depend on the machine. */
    public static int availableProcessors(Runtime runtime) {
        return World.current() == null ? runtime.availableProcessors() : SIMULATED_PROCESSORS;
    }

    // ---- the instance methods of RandomGenerator

    /**
     * Returns the generator to use in place of the given one. In a simulation, {@code ThreadLocalRandom}, which cannot
     * be seeded, is replaced by the simulation's generator. All other generators are returned unchanged.
     */
    private static RandomGenerator generatorFor(RandomGenerator random) {
        if (random instanceof ThreadLocalRandom) {
            var world = World.current();
            return world == null ? random : world.unseededRandom();
        }
        return random;
    }

    public static int nextInt(RandomGenerator random) {
        return generatorFor(random).nextInt();
    }

    public static int nextInt(RandomGenerator random, int bound) {
        return generatorFor(random).nextInt(bound);
    }

    public static int nextInt(RandomGenerator random, int origin, int bound) {
        return generatorFor(random).nextInt(origin, bound);
    }

    public static long nextLong(RandomGenerator random) {
        return generatorFor(random).nextLong();
    }

    public static long nextLong(RandomGenerator random, long bound) {
        return generatorFor(random).nextLong(bound);
    }

    public static long nextLong(RandomGenerator random, long origin, long bound) {
        return generatorFor(random).nextLong(origin, bound);
    }

    public static float nextFloat(RandomGenerator random) {
        return generatorFor(random).nextFloat();
    }

    public static float nextFloat(RandomGenerator random, float bound) {
        return generatorFor(random).nextFloat(bound);
    }

    public static float nextFloat(RandomGenerator random, float origin, float bound) {
        return generatorFor(random).nextFloat(origin, bound);
    }

    public static double nextDouble(RandomGenerator random) {
        return generatorFor(random).nextDouble();
    }

    public static double nextDouble(RandomGenerator random, double bound) {
        return generatorFor(random).nextDouble(bound);
    }

    public static double nextDouble(RandomGenerator random, double origin, double bound) {
        return generatorFor(random).nextDouble(origin, bound);
    }

    public static boolean nextBoolean(RandomGenerator random) {
        return generatorFor(random).nextBoolean();
    }

    public static double nextGaussian(RandomGenerator random) {
        return generatorFor(random).nextGaussian();
    }

    public static double nextGaussian(RandomGenerator random, double mean, double deviation) {
        return generatorFor(random).nextGaussian(mean, deviation);
    }

    public static double nextExponential(RandomGenerator random) {
        return generatorFor(random).nextExponential();
    }

    public static void nextBytes(RandomGenerator random, byte[] bytes) {
        generatorFor(random).nextBytes(bytes);
    }

    public static IntStream ints(RandomGenerator random) {
        return generatorFor(random).ints();
    }

    public static IntStream ints(RandomGenerator random, long size) {
        return generatorFor(random).ints(size);
    }

    public static IntStream ints(RandomGenerator random, int origin, int bound) {
        return generatorFor(random).ints(origin, bound);
    }

    public static IntStream ints(RandomGenerator random, long size, int origin, int bound) {
        return generatorFor(random).ints(size, origin, bound);
    }

    public static LongStream longs(RandomGenerator random) {
        return generatorFor(random).longs();
    }

    public static LongStream longs(RandomGenerator random, long size) {
        return generatorFor(random).longs(size);
    }

    public static LongStream longs(RandomGenerator random, long origin, long bound) {
        return generatorFor(random).longs(origin, bound);
    }

    public static LongStream longs(RandomGenerator random, long size, long origin, long bound) {
        return generatorFor(random).longs(size, origin, bound);
    }

    public static DoubleStream doubles(RandomGenerator random) {
        return generatorFor(random).doubles();
    }

    public static DoubleStream doubles(RandomGenerator random, long size) {
        return generatorFor(random).doubles(size);
    }

    public static DoubleStream doubles(RandomGenerator random, double origin, double bound) {
        return generatorFor(random).doubles(origin, bound);
    }

    public static DoubleStream doubles(RandomGenerator random, long size, double origin, double bound) {
        return generatorFor(random).doubles(size, origin, bound);
    }

    public static DoubleStream equiDoubles(
            RandomGenerator random, double left, double right, boolean includesLeft, boolean includesRight) {
        return generatorFor(random).equiDoubles(left, right, includesLeft, includesRight);
    }
}
