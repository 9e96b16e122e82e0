package io.ringsim.runtime;

import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/** The distributions of random faults, for actor tests and for ring scenarios. */
@API(status = API.Status.INTERNAL)
public final class FaultChoices {
    /** The two sides of a partition. A one-way partition drops only packets from {@code some} to {@code others}. */
    public record Split<T>(List<T> some, List<T> others, boolean isOneWay) {}

    private static final double ISOLATION_PROBABILITY = 0.5; // that the first host is alone on its side
    private static final double PARTIAL_PROBABILITY = 0.3; // that the other side is one host, and the rest reach both
    private static final double ONE_WAY_PROBABILITY = 0.3;

    private FaultChoices() {}

    /** Returns a random, non-empty subset that contains about half of the kinds (swarm testing). */
    public static <T> List<T> subset(List<T> kinds, Randomness random) {
        var subset = kinds.stream().filter(kind -> random.withProbability(0.5)).toList();
        return subset.isEmpty() ? List.of(random.pick(kinds)) : subset;
    }

    /** Picks a value from a log-uniform distribution, so that every order of magnitude is equally likely. */
    public static double logUniform(double min, double max, Randomness random) {
        return min * StrictMath.pow(max / min, random.nextDouble());
    }

    /** Picks a whole number of milliseconds from a log-uniform distribution. */
    public static Duration duration(Duration min, Duration max, Randomness random) {
        return Duration.ofMillis(Math.round(logUniform((double) min.toMillis(), (double) max.toMillis(), random)));
    }

    /** Splits at least two hosts. The first host is often alone, and some hosts may still reach both sides. */
    public static <T> Split<T> split(List<T> hosts, Randomness random) {
        int cut = random.withProbability(ISOLATION_PROBABILITY) ? 1 : 1 + random.nextInt(hosts.size() - 1);
        int end = random.withProbability(PARTIAL_PROBABILITY) ? cut + 1 : hosts.size();
        boolean isOneWay = random.withProbability(ONE_WAY_PROBABILITY);
        return new Split<>(hosts.subList(0, cut), hosts.subList(cut, end), isOneWay);
    }
}
