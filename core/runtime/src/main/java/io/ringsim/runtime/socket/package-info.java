/**
 * The simulated TCP sockets and channels. They leave time, latency and faults to a {@link
 * io.ringsim.runtime.socket.Transport}. Not part of the API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.socket;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
