package io.ringsim.cql.system;

import io.ringsim.ring.NodeId;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Function;

/**
 * The cluster information that clients need in addition to the node's state.
 *
 * @param addresses returns the CQL address of a node, or empty while the node's host is unknown
 */
public record CqlClusterInfo(String clusterName, Function<NodeId, Optional<InetSocketAddress>> addresses) {}
