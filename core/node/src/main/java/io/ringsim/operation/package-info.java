/**
 * The requests for node operations such as bootstrap, decommission and repair, with their settings and events. A
 * {@link io.ringsim.operation.Request} is an immutable value; the subpackages contain the steps that run it.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.operation;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
