/**
 * Immutable value types for token ownership, replica placement and range movement. They follow Cassandra's rules, and
 * have no side effects and no dependency on time.
 *
 * <p>Start with {@link io.ringsim.ring.TokenRing}, which maps the {@linkplain io.ringsim.ring.Token tokens} of a
 * {@linkplain io.ringsim.ring.Partitioner partitioner} to nodes. A {@link io.ringsim.ring.ReplicationStrategy} computes
 * the replicas of a token.
 */
@API(status = API.Status.EXPERIMENTAL)
@NullMarked
package io.ringsim.ring;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
