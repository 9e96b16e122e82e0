/** Runs the nodes of a ring in real time. Start with {@link io.ringsim.host.Ring}. */
@API(status = API.Status.EXPERIMENTAL)
@NullMarked
package io.ringsim.host;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
