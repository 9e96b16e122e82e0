/** Records the events of a run, and its result. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.history;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
