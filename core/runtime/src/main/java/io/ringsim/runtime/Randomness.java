package io.ringsim.runtime;

import akka.actor.ClassicActorSystemProvider;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A seeded random number generator (SplitMix64) with named, independent streams. Because each component
 * {@linkplain #fork forks} its own stream, an extra random number in one component does not affect the others. The same
 * seed and names produce the same numbers on every machine. Not thread-safe.
 *
 * <pre>{@code
 * var random = Randomness.of(42).fork("workload");
 * String key = random.pick(List.of("x", "y", "z"));
 * }</pre>
 */
public final class Randomness implements RandomGenerator {
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    // The parameters of the 64-bit FNV-1a hash, which turns the name of a stream into a number.
    private static final long FNV_OFFSET_BASIS = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    private final long origin;
    private long state;

    private Randomness(long origin) {
        this.origin = origin;
        this.state = origin;
    }

    /** Creates a generator. */
    public static Randomness of(long seed) {
        return new Randomness(mix(seed));
    }

    /**
     * Creates the named random stream of an actor system. The stream is derived from the simulation's seed. Outside a
     * simulation it is derived from the configuration key {@code ringsim.seed}, or from a random seed if that key is
     * not set.
     *
     * <p>Call this method once and keep the result: each call restarts the same sequence.
     *
     * @param system a typed or classic actor system
     * @return a new generator
     */
    public static Randomness of(ClassicActorSystemProvider system, String name) {
        var scheduler = VirtualScheduler.of(system);
        if (scheduler == null) {
            return RealTime.ID
                    .get(system)
                    .randomness()
                    .fork(system.classicSystem().name())
                    .fork(name);
        }
        var process = scheduler.process();
        var processRandomness = scheduler.world().randomness.fork(process.name());
        if (process.generation() == 0) {
            return processRandomness.fork(name);
        }
        return processRandomness.fork("life " + process.generation()).fork(name);
    }

    /**
     * Creates an independent stream. It depends only on this generator's seed and on the name, not on the numbers
     * generated so far.
     *
     * @return a new generator
     */
    public Randomness fork(String name) {
        long hash = FNV_OFFSET_BASIS;
        for (byte b : name.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (b & 0xFF)) * FNV_PRIME;
        }
        return new Randomness(mix(origin ^ mix(hash)));
    }

    @Override
    public long nextLong() {
        state += GOLDEN_GAMMA;
        return mix(state);
    }

    /**
     * Returns a standard normal value. Uses the polar method and {@code StrictMath}, so the result is the same on every
     * machine.
     */
    @Override
    public double nextGaussian() {
        while (true) {
            double x = 2 * nextDouble() - 1;
            double y = 2 * nextDouble() - 1;
            double square = x * x + y * y;
            if (square > 0 && square < 1) {
                return x * StrictMath.sqrt(-2 * StrictMath.log(square) / square);
            }
        }
    }

    @Override
    public double nextExponential() {
        return -StrictMath.log(1 - nextDouble());
    }

    /**
     * Returns true with the given probability.
     *
     * @param probability from 0 (never) to 1 (always)
     */
    public boolean withProbability(double probability) {
        return nextDouble() < probability;
    }

    /**
     * Picks an element uniformly at random.
     *
     * @throws IllegalArgumentException if the list is empty
     */
    public <T> T pick(List<T> choices) {
        return choices.get(nextInt(choices.size()));
    }

    /**
     * Shuffles a list in place.
     *
     * @param list a modifiable list
     */
    public void shuffle(List<?> list) {
        for (int i = list.size() - 1; i > 0; i--) {
            swap(list, i, nextInt(i + 1));
        }
    }

    private static <T> void swap(List<T> list, int i, int j) {
        T previous = list.get(i);
        list.set(i, list.get(j));
        list.set(j, previous);
    }

    /** Scrambles the bits of a value with the finalizer of SplitMix64. */
    static long mix(long value) {
        long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
