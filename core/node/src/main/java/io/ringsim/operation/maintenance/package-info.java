/**
 * The steps of the operations that change no tokens, such as repair, rebuild, cleanup and snapshots.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.operation.maintenance;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
