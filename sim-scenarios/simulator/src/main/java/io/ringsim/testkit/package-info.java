/**
 * Runs scenarios as JUnit tests. Start with {@link io.ringsim.testkit.RingScenario}. Requires JUnit Jupiter, on which
 * the rest of the simulator does not depend.
 */
@API(status = API.Status.EXPERIMENTAL)
@NullMarked
package io.ringsim.testkit;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
