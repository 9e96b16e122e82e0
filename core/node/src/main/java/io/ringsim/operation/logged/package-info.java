/**
 * Topology changes through the metadata log, as in profile {@code ringsim}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.operation.logged;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
