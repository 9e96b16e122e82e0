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
    private final int keys;
    private final int step;
    private final IntFunction<OptionalInt> from;
    private int key;

    /**
     * Creates the reads of every {@code step}-th key.
     *
     * @param firstNumber the request number of the final read of key 0
     * @param first the index of the first key to read
     * @param from returns, for a key that is read as a range, the key after which the range starts
     */
    FinalReads(long firstNumber, int keys, int first, int step, IntFunction<OptionalInt> from) {
        this.from = from;
        this.firstNumber = firstNumber;
        this.keys = keys;
        this.step = step;
        this.key = first;
    }

    @Override
    public Optional<WorkloadRequest> next(IntFunction<Duration> clockAhead) {
        if (key >= keys) {
            return Optional.empty();
        }
        var read = new WorkloadRequest.Read(firstNumber + key, key, ConsistencyLevel.ALL, from.apply(key));
        key += step;
        return Optional.of(read);
    }

    @Override
    public Optional<WorkloadRequest> retry(WorkloadRequest failed, int failures) {
        return failures >= ATTEMPTS_MAX
                ? Optional.empty()
                : Optional.of(new WorkloadRequest.Read(failed.number(), failed.key(), ConsistencyLevel.QUORUM));
    }
}
