package io.ringsim.workload;

import io.ringsim.client.ConsistencyLevel;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/**
 * One client's share of the final reads. Each key is read at ALL. If that fails, it is read at QUORUM, through
 * several coordinators if necessary.
 *
 * <p>Some keys are read with a range query that covers only that key. This tests read repair for both kinds of read,
 * without one masking the other.
 */
final class FinalReads implements RequestSource {
    /** Enough timeouts to outlast the TCP backoff after a partition, which ends within 30 s. */
    private static final int ATTEMPTS_MAX = 7;

    private final long firstNumber;
    private final int keyCount;
    private final int step;
    private final IntFunction<OptionalInt> rangeStart;
    private int key;

    /**
     * Creates the reads of every {@code step}-th key.
     *
     * @param firstNumber the request number of the final read of key 0
     * @param firstKey the index of the first key to read
     * @param rangeStart returns, for a key that is read as a range, the key after which the range starts
     */
    FinalReads(long firstNumber, int keyCount, int firstKey, int step, IntFunction<OptionalInt> rangeStart) {
        this.rangeStart = rangeStart;
        this.firstNumber = firstNumber;
        this.keyCount = keyCount;
        this.step = step;
        this.key = firstKey;
    }

    @Override
    public Optional<WorkloadRequest> next(IntFunction<Duration> clockAhead) {
        if (key >= keyCount) {
            return Optional.empty();
        }
        var read = new WorkloadRequest.Read(firstNumber + key, key, ConsistencyLevel.ALL, rangeStart.apply(key));
        key += step;
        return Optional.of(read);
    }

    @Override
    public Optional<WorkloadRequest> retry(WorkloadRequest request, int failures) {
        return failures >= ATTEMPTS_MAX
                ? Optional.empty()
                : Optional.of(new WorkloadRequest.Read(request.number(), request.key(), ConsistencyLevel.QUORUM));
    }
}
