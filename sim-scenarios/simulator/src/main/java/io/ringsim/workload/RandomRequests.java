package io.ringsim.workload;

import io.ringsim.plugin.PluginException;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.workload.WorkloadRequest.Write;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Generates one client's random requests according to the workload. Every second client uses the coordinator's clock
 * for write timestamps. The others use their own clocks, which are exact unless the workload has a
 * {@linkplain Workload#clockSkew skew}.
 */
final class RandomRequests implements RequestSource, RequestGenerator.Client {
    private final Workload workload;
    private final double[] keys;
    private final Randomness random;
    private final Clock clock;
    private final long skewMicros;
    private final boolean hasOwnClock;
    private final long maxRequests;
    private final int client;
    private final Instant start;
    private final RequestGenerator generator;

    /** The clients interleave their request numbers, so those of one client are the number of clients apart. */
    private long nextNumber;

    // The generator calls back through RequestGenerator.Client, so these fields hold the context of the current
    // request.
    private long currentNumber;
    private IntFunction<Duration> clockAhead = key -> Duration.ZERO;
    private final List<WorkloadRequest> createdRequests = new ArrayList<>();

    /**
     * Creates the generator for the client with the given number.
     *
     * @param keys the cumulative probability of each key
     */
    RandomRequests(Workload workload, int client, double[] keys, Randomness random, Clock clock) {
        this.workload = workload;
        this.keys = keys;
        this.random = random;
        this.clock = clock;
        this.nextNumber = client;
        long skewMax = TimeUnit.MICROSECONDS.convert(workload.clockSkew());
        this.skewMicros = skewMax == 0 ? 0 : random.fork("clock").nextLong(-skewMax, skewMax);
        this.hasOwnClock = client % 2 == 1;
        this.maxRequests = workload.requests();
        this.client = client;
        this.start = clock.instant();
        this.generator = workload.generator().map(Supplier::get).orElseGet(MixGenerator::new);
    }

    @Override
    public Optional<WorkloadRequest> next(IntFunction<Duration> clockAhead) {
        if (nextNumber > maxRequests) {
            return Optional.empty();
        }
        this.clockAhead = clockAhead;
        currentNumber = nextNumber;
        nextNumber += workload.clients();
        createdRequests.clear();

        var request = generator.next(this);
        if (!createdRequests.contains(request)) { // the checks rely on unique request numbers and values
            throw new PluginException(
                    "workload plug-in '" + generator.name()
                            + "' returned an old or foreign request; return the result of read, write or delete",
                    null);
        }
        return Optional.of(request);
    }

    @Override
    public int number() {
        return client;
    }

    @Override
    public int keys() {
        return keys.length;
    }

    @Override
    public int randomKey() {
        return KeyChoice.pick(keys, random);
    }

    @Override
    public Randomness random() {
        return random;
    }

    @Override
    public Duration elapsed() {
        return Duration.between(start, clock.instant());
    }

    @Override
    public WorkloadRequest read(int key) {
        return remember(newRead(key, OptionalInt.empty()));
    }

    @Override
    public WorkloadRequest write(int key) {
        return remember(newWrite(currentNumber, key, false, timestamp(key)));
    }

    @Override
    public WorkloadRequest delete(int key) {
        return remember(newWrite(currentNumber, key, true, timestamp(key)));
    }

    private WorkloadRequest remember(WorkloadRequest request) {
        Objects.checkIndex(request.key(), keys.length);
        createdRequests.add(request);
        return request;
    }

    private WorkloadRequest newRead(int key, OptionalInt from) {
        return new WorkloadRequest.Read(currentNumber, key, random.pick(workload.readLevels()), from);
    }

    private Write newWrite(long writeNumber, int key, boolean isDeletion, long timestamp) {
        return new Write(
                writeNumber, key, random.pick(workload.writeLevels()), new Version(timestamp, isDeletion, writeNumber));
    }

    private long timestamp(int key) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant())
                + (hasOwnClock
                        ? skewMicros
                        : TimeUnit.NANOSECONDS.toMicros(clockAhead.apply(key).toNanos()));
    }

    /** The built-in generator, which follows {@link Workload#mix}. */
    private final class MixGenerator implements RequestGenerator {
        private @Nullable Write previous;

        @Override
        public String name() {
            return "mix";
        }

        @Override
        public WorkloadRequest next(Client sender) {
            double draw = random.nextDouble();
            var mix = workload.mix();
            if (draw >= mix.writes() + mix.deletes()) {
                int key = sender.randomKey();
                return random.withProbability(mix.scans())
                        ? remember(newRead(key, OptionalInt.of(random.nextInt(keys.length))))
                        : sender.read(key);
            }

            boolean isBatch = random.withProbability(mix.batches()) && nextNumber <= maxRequests;
            boolean isDeletion = draw >= mix.writes();
            return remember(isBatch ? randomBatch() : randomWrite(currentNumber, isDeletion));
        }

        /** Returns a logged batch of two writes, or only the first one if both have drawn the same key. */
        private Write randomBatch() {
            var first = randomWrite(currentNumber, false);
            var second = randomWrite(nextNumber, false);
            nextNumber += workload.clients();
            if (first.key() == second.key()) {
                return first;
            }
            var secondAtSameLevel = new Write(second.number(), second.key(), first.level(), second.version());
            return new Write(currentNumber, first.key(), first.level(), first.version(), List.of(secondAtSameLevel));
        }

        private Write randomWrite(long writeNumber, boolean isDeletion) {
            if (previous != null && random.withProbability(workload.equalTimestamps())) {
                previous = newWrite(
                        writeNumber,
                        previous.key(),
                        isDeletion,
                        previous.version().timestamp());
            } else {
                int key = randomKey();
                previous = newWrite(writeNumber, key, isDeletion, timestamp(key));
            }
            return previous;
        }
    }

    @Override
    public Optional<WorkloadRequest> retry(WorkloadRequest failed, int failures) {
        return failures > workload.policy().applicationRetries() ? Optional.empty() : Optional.of(failed);
    }
}
