/** Plans the timeline of a scenario without running it. Start with {@link io.ringsim.scenario.plan.TimelinePlan}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.scenario.plan;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
