package io.ringsim.runtime.hooks;

import io.ringsim.runtime.Randomness;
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

    public static void shuffle(List<?> list, Random random) {
        Collections.shuffle(list, random instanceof ThreadLocalRandom ? new WorldRandom() : random);
    }

    /** Returns a seed for a generator that was created without one. */
    public static long seed() {
        var world = World.current();
        return world == null
                ? new SplittableRandom().nextLong()
                : world.unseededRandom().nextLong();
    }

    public static RandomGenerator randomGenerator() {
        return World.current() == null ? RandomGenerator.getDefault() : Randomness.of(seed());
    }

    public static RandomGenerator randomGenerator(String algorithm) {
        return World.current() == null ? RandomGenerator.of(algorithm) : Randomness.of(seed());
    }

    public static SecureRandom secureRandom() {
        return new WorldSecureRandom();
    }

    public static SecureRandom secureRandom(String algorithm) {
        return new WorldSecureRandom();
    }

    /** Returns a fixed processor count in a simulation, so that runs do not depend on the machine. */
    public static int availableProcessors(Runtime runtime) {
        return World.current() == null ? runtime.availableProcessors() : SIMULATED_PROCESSORS;
    }

    // ---- the instance methods of Random

    /**
     * Returns the generator to use in place of the given one. In a simulation, {@code ThreadLocalRandom}, which cannot
     * be seeded, is replaced by the simulation's generator. All other generators are returned unchanged.
     */
    private static RandomGenerator generatorFor(Random random) {
        if (random instanceof ThreadLocalRandom) {
            var world = World.current();
            return world == null ? random : world.unseededRandom();
        }
        return random;
    }

    public static int nextInt(Random random) {
        return generatorFor(random).nextInt();
    }

    public static int nextInt(Random random, int bound) {
        return generatorFor(random).nextInt(bound);
    }

    public static int nextInt(Random random, int origin, int bound) {
        return generatorFor(random).nextInt(origin, bound);
    }

    public static long nextLong(Random random) {
        return generatorFor(random).nextLong();
    }

    public static long nextLong(Random random, long bound) {
        return generatorFor(random).nextLong(bound);
    }

    public static long nextLong(Random random, long origin, long bound) {
        return generatorFor(random).nextLong(origin, bound);
    }

    public static float nextFloat(Random random) {
        return generatorFor(random).nextFloat();
    }

    public static double nextDouble(Random random) {
        return generatorFor(random).nextDouble();
    }

    public static double nextDouble(Random random, double bound) {
        return generatorFor(random).nextDouble(bound);
    }

    public static double nextDouble(Random random, double origin, double bound) {
        return generatorFor(random).nextDouble(origin, bound);
    }

    public static boolean nextBoolean(Random random) {
        return generatorFor(random).nextBoolean();
    }

    public static double nextGaussian(Random random) {
        return generatorFor(random).nextGaussian();
    }

    public static void nextBytes(Random random, byte[] bytes) {
        generatorFor(random).nextBytes(bytes);
    }

    public static IntStream ints(Random random) {
        return generatorFor(random).ints();
    }

    public static IntStream ints(Random random, long size) {
        return generatorFor(random).ints(size);
    }

    public static IntStream ints(Random random, int origin, int bound) {
        return generatorFor(random).ints(origin, bound);
    }

    public static IntStream ints(Random random, long size, int origin, int bound) {
        return generatorFor(random).ints(size, origin, bound);
    }

    public static LongStream longs(Random random) {
        return generatorFor(random).longs();
    }

    public static LongStream longs(Random random, long size) {
        return generatorFor(random).longs(size);
    }

    public static DoubleStream doubles(Random random) {
        return generatorFor(random).doubles();
    }

    public static DoubleStream doubles(Random random, long size) {
        return generatorFor(random).doubles(size);
    }
}
