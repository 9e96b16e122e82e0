/** The names of the rare situations in a node that sweeps try to reach. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.probe;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
