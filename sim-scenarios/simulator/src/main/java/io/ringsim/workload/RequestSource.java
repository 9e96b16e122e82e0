package io.ringsim.workload;

import java.time.Duration;
import java.util.Optional;

/** The sequence of requests that one client sends. */
interface RequestSource {
    /**
     * Returns the next request, or empty if there are no more.
     *
     * @param clockAhead the clock offset of the coordinator that will receive the request
     */
    Optional<WorkloadRequest> next(Duration clockAhead);

    /** Returns the request to retry after the given number of failed attempts, or empty to give up. */
    Optional<WorkloadRequest> retry(WorkloadRequest failed, int attempts);
}
