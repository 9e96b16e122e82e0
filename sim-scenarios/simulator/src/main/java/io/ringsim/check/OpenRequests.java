package io.ringsim.check;

import io.ringsim.coordinator.Coordinator;
import io.ringsim.process.RingInspector;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the client requests that coordinators are still processing. Each request is an actor, so a request that never
 * ends is a leak.
 */
final class OpenRequests {
    /** The actor path prefix of requests. Every child of the coordinator serves one request, except the hints actor. */
    private static final String REQUESTS = Coordinator.NAME + "/";

    private static final String HINTS = REQUESTS + Coordinator.HINTS_NAME;

    private OpenRequests() {}

    static List<Violation> findLeaks(RingInspector ring) {
        var violations = new ArrayList<Violation>();
        for (var node : ring.nodes()) {
            if (node.isRunning() && !node.isPaused()) {
                var open = ring.actorsOf(node.id()).stream()
                        .filter(actor -> actor.startsWith(REQUESTS) && !actor.startsWith(HINTS))
                        .map(actor -> actor.substring(REQUESTS.length()))
                        .toList();
                if (!open.isEmpty()) {
                    violations.add(Violation.of(
                            ViolationKind.REQUEST_LEAKED,
                            node + " still has " + open.size() + " requests in flight, starting with " + open.get(0),
                            node.id()));
                }
            }
        }
        return violations;
    }
}
