/** Bounds the memory, connections and log lines that unauthenticated clients of a listening port can cause. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.network.guard;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
