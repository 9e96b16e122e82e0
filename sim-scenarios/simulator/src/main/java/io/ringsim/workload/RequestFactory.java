package io.ringsim.workload;

import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.workload.WorkloadRequest.Write;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Creates the reads and writes of one client. It supplies their numbers, consistency levels and timestamps, while a
 * {@link RequestSource} decides which requests to send. Not thread-safe.
 *
 * <p>Clients with even numbers take their write timestamps from the coordinator's clock. The others use their own
 * clocks, which are exact unless the workload has a {@linkplain Workload#clockSkew skew}.
 */
final class RequestFactory {
    private final Workload workload;
    private final double[] cumulativeKeyShares;
    private final Randomness random;
    private final Clock clock;
    private final long skewMicros;
    private final boolean hasOwnClock;

    /** The clients interleave their request numbers: of 5 clients, client 2 uses 2, 7, 12 and so on. */
    private long nextNumber;

    /**
     * Creates the factory of a client.
     *
     * @param clientNumber the number of the client, starting at 1
     * @param cumulativeKeyShares the result of {@link KeyChoice#cumulativeShares}
     */
    RequestFactory(Workload workload, int clientNumber, double[] cumulativeKeyShares, Randomness random, Clock clock) {
        this.workload = workload;
        this.cumulativeKeyShares = cumulativeKeyShares;
        this.random = random;
        this.clock = clock;
        this.nextNumber = clientNumber;
        long maxSkewMicros = TimeUnit.MICROSECONDS.convert(workload.clockSkew());
        this.skewMicros = maxSkewMicros == 0 ? 0 : random.fork("clock").nextLong(-maxSkewMicros, maxSkewMicros);
        this.hasOwnClock = clientNumber % 2 == 1;
    }

    /** Returns whether this client's next request number is within the limit of {@link Workload#requests}. */
    boolean hasNumbersLeft() {
        return nextNumber <= workload.requests();
    }

    /** Returns this client's next request number, and advances to the following one. */
    long takeNumber() {
        long number = nextNumber;
        nextNumber += workload.clients();
        return number;
    }

    Randomness random() {
        return random;
    }

    int keyCount() {
        return cumulativeKeyShares.length;
    }

    /** Returns the index of a random key, with the workload's key distribution. */
    int randomKey() {
        return KeyChoice.pick(cumulativeKeyShares, random);
    }

    /** Creates a read at a random one of the workload's levels. It is a range read if {@code rangeStart} is present. */
    WorkloadRequest newRead(long number, int key, OptionalInt rangeStart) {
        return new WorkloadRequest.Read(number, key, random.pick(workload.readLevels()), rangeStart);
    }

    /** Creates a write or deletion at a random one of the workload's levels. */
    Write newWrite(long number, int key, boolean isDeletion, long timestampMicros) {
        var version = new Version(timestampMicros, isDeletion, number);
        return new Write(number, key, random.pick(workload.writeLevels()), version);
    }

    /**
     * Returns the timestamp for a write of the key that is sent now.
     *
     * @param clockAhead returns, for the index of a key, the clock offset of the coordinator of the write
     */
    long timestampMicros(int key, IntFunction<Duration> clockAhead) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant())
                + (hasOwnClock
                        ? skewMicros
                        : TimeUnit.NANOSECONDS.toMicros(clockAhead.apply(key).toNanos()));
    }

    /** Returns the request again, unless it has used up its {@link ClientPolicy#applicationRetries}. */
    Optional<WorkloadRequest> retryIfAllowed(WorkloadRequest request, int failures) {
        return failures > workload.policy().applicationRetries() ? Optional.empty() : Optional.of(request);
    }
}
