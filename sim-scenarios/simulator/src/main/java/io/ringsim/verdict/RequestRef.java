package io.ringsim.verdict;

import io.ringsim.ring.NodeId;
import java.time.Duration;

/**
 * The identity of a client request in the history of a run.
 *
 * @param sent the virtual time at which the client sent the request to the coordinator
 */
public record RequestRef(NodeId coordinator, Duration sent) {}
