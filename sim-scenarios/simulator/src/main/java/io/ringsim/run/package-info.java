/**
 * Executes scenarios on a simulated ring and computes their verdicts. Start with
 * {@link io.ringsim.run.RingRunner}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.run;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
