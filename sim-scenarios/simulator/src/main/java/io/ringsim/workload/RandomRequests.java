package io.ringsim.workload;

import io.ringsim.runtime.Randomness;
import io.ringsim.workload.WorkloadRequest.Write;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Generates one client's random requests, in the proportions of {@link Workload#mix}. Not thread-safe. */
final class RandomRequests implements RequestSource {
    private final Workload workload;
    private final RequestFactory factory;
    private final Randomness random;

    /** The last write or deletion, whose key and timestamp the next one may reuse; null before the first. */
    private @Nullable Write previousWrite;

    RandomRequests(Workload workload, RequestFactory factory) {
        this.workload = workload;
        this.factory = factory;
        this.random = factory.random();
    }

    @Override
    public Optional<WorkloadRequest> next(IntFunction<Duration> clockAhead) {
        if (!factory.hasNumbersLeft()) {
            return Optional.empty();
        }
        long number = factory.takeNumber();

        // The interval from 0 to 1 is divided into writes, deletions and reads, in this order.
        var mix = workload.mix();
        double draw = random.nextDouble();
        boolean isRead = draw >= mix.writes() + mix.deletes();
        if (isRead) {
            return Optional.of(randomRead(number));
        }
        boolean isBatch = random.withProbability(mix.batches()) && factory.hasNumbersLeft();
        boolean isDeletion = draw >= mix.writes();
        return Optional.of(isBatch ? randomBatch(number, clockAhead) : randomWrite(number, isDeletion, clockAhead));
    }

    private WorkloadRequest randomRead(long number) {
        int key = factory.randomKey();
        boolean isScan = random.withProbability(workload.mix().scans());
        var rangeStart = isScan ? OptionalInt.of(random.nextInt(factory.keyCount())) : OptionalInt.empty();
        return factory.newRead(number, key, rangeStart);
    }

    /**
     * Returns a logged batch of two writes, or only the first write if both have the same key. The second write takes
     * another request number.
     */
    private Write randomBatch(long number, IntFunction<Duration> clockAhead) {
        var first = randomWrite(number, /* isDeletion= */ false, clockAhead);
        var second = randomWrite(factory.takeNumber(), /* isDeletion= */ false, clockAhead);
        if (first.key() == second.key()) {
            return first;
        }
        var secondAtSameLevel = new Write(second.number(), second.key(), first.level(), second.version());
        return new Write(number, first.key(), first.level(), first.version(), List.of(secondAtSameLevel));
    }

    /** Creates a write or deletion, and remembers it for {@link Workload#equalTimestamps}. */
    private Write randomWrite(long number, boolean isDeletion, IntFunction<Duration> clockAhead) {
        if (previousWrite != null && random.withProbability(workload.equalTimestamps())) {
            long sameTimestamp = previousWrite.version().timestamp();
            previousWrite = factory.newWrite(number, previousWrite.key(), isDeletion, sameTimestamp);
        } else {
            int key = factory.randomKey();
            previousWrite = factory.newWrite(number, key, isDeletion, factory.timestampMicros(key, clockAhead));
        }
        return previousWrite;
    }

    @Override
    public Optional<WorkloadRequest> retry(WorkloadRequest request, int failures) {
        return factory.retryIfAllowed(request, failures);
    }
}
