/**
 * The assertions that a scenario can make about a run. {@link io.ringsim.check.expectation.Expectations} lists all
 * kinds.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.check.expectation;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
