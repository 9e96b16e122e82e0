/** The invariants that are checked during and after a run. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.check;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
