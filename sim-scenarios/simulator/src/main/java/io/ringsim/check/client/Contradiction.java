package io.ringsim.check.client;

import io.ringsim.data.Partition;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A response that is impossible according to the model of a {@code SideWorkload}.
 *
 * @param missed the acknowledged writes whose absence would explain the response; empty if none would
 */
record Contradiction(Violation violation, List<Missed> missed) {
    /**
     * A write that was acknowledged at QUORUM, and that the response may have missed.
     *
     * @param isIn tests whether a copy of the partition has the write
     */
    record Missed(RequestRef request, Duration acknowledged, Predicate<Partition> isIn) {}

    static Contradiction of(Violation violation) {
        return new Contradiction(violation, List.of());
    }

    /**
     * Returns a copy whose message starts with the given text. The read, if present, becomes the violation's first
     * request.
     */
    Contradiction withContext(String context, Optional<RequestRef> read) {
        var requests = new ArrayList<>(violation.requests());
        read.ifPresent(first -> requests.add(0, first));
        return new Contradiction(violation.withPrefix(context).withRequests(requests), missed);
    }
}
