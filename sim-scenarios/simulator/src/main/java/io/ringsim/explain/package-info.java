/**
 * Records the history of one key, or of one token range of a size-only table, in a replayed run. Start with
 * {@link io.ringsim.explain.HistoryRecorder}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.explain;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
