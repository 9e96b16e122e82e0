package io.ringsim.check.availability;

import io.ringsim.data.Amounts;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Detects healthy replicas that do not respond to reads. The clients' results do not reveal such a replica, because
 * speculative retry and the dynamic snitch route reads around it.
 */
final class SilentReplicas {
    private final RingInspector ring;
    private final Assessor assessor;
    private final RequestJudge judge;

    /**
     * The requests that began within the longest read timeout, and the last request before those, by start time. {@link
     * #findViolation} uses their samples of the disks' busy times.
     */
    private final TreeMap<Duration, SentRequest> recentRequests = new TreeMap<>();

    private Duration longestReadTimeout = Duration.ZERO;

    SilentReplicas(RingInspector ring, Assessor assessor, RequestJudge judge) {
        this.ring = ring;
        this.assessor = assessor;
        this.judge = judge;
    }

    /** Remembers a request, and forgets those that began too early to matter for a read that expires from now on. */
    void onSent(SentRequest sent) {
        recentRequests.put(sent.began(), sent);
        var readTimeout = readTimeout(sent.coordinator(), sent.began());
        if (readTimeout.compareTo(longestReadTimeout) > 0) {
            longestReadTimeout = readTimeout;
        }
        var oldestNeeded = recentRequests.floorKey(sent.began().minus(longestReadTimeout));
        if (oldestNeeded != null) {
            recentRequests.headMap(oldestNeeded).clear();
        }
    }

    /**
     * Judges a read for which a coordinator has just stopped waiting. Returns a violation if the replica had at least half
     * of the read timeout to respond, both nodes were healthy, and neither was slow.
     */
    Optional<Violation> findViolation(NodeId coordinator, NodeId replica, Duration waited) {
        var began = ring.now().minus(waited);
        var earlier = recentRequests.floorEntry(began);
        if (earlier == null) {
            return Optional.empty();
        }
        var halfTimeout = readTimeout(coordinator, began).dividedBy(2);
        if (waited.compareTo(halfTimeout) < 0 || !assessor.areHealthy(coordinator, replica, earlier.getKey())) {
            return Optional.empty();
        }
        var earlierRequest = earlier.getValue();
        if (judge.isSlow(earlierRequest, coordinator, replica, waited)
                || judge.isSlow(earlierRequest, coordinator, coordinator, waited)) {
            return Optional.empty();
        }

        var message = replica + " did not respond to a read of " + coordinator + " (sent at " + Amounts.timestamp(began)
                + "), although both were healthy";
        return Optional.of(Violation.of(ViolationKind.REPLICA_SILENT, message, replica, coordinator));
    }

    private Duration readTimeout(NodeId coordinator, Duration time) {
        return ring.node(coordinator).tuningAt(time).requests().readRequestTimeout();
    }
}
