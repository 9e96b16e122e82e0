package io.ringsim.scenario;

import io.ringsim.ring.NodeId;
import java.util.List;

/**
 * A message between two nodes, or the outcome of a stream session at the node {@code from}. Immutable.
 *
 * @param types those of the {@link Expectation#messageTypes} that the message has. A PREPARE_SYN is also a PREPARE
 */
public record SentMessage(NodeId from, NodeId to, List<String> types) {}
