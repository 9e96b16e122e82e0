/**
 * The metrics of a host, and the tracking of its streams.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.metrics;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
