/**
 * A token ring without storage, for consistent hashing in an Akka application. Start with
 * {@link io.ringsim.membership.RingMembership}.
 */
@API(status = API.Status.EXPERIMENTAL)
@NullMarked
package io.ringsim.membership;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
