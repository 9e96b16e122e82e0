package io.ringsim.workload;

import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;

/** The sequence of requests that one client sends. */
interface RequestSource {
    /**
     * Returns the next request, or empty if there are no more.
     *
     * @param clockAhead returns, for the index of a key, the clock offset of the coordinator that will receive a write
     */
    Optional<WorkloadRequest> next(IntFunction<Duration> clockAhead);

    /** Returns the request to send after the driver has given up the given number of times, or empty to fail. */
    Optional<WorkloadRequest> retry(WorkloadRequest request, int failures);
}
