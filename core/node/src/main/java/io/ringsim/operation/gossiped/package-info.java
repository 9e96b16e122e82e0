/**
 * Topology changes by gossip and the ring delay, as in Cassandra up to 5.0.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.operation.gossiped;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
