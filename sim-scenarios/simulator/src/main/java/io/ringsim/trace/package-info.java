/** Traces the inter-node messages of a replayed run. Start with {@link io.ringsim.trace.MessageTrace}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.trace;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
