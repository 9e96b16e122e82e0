/**
 * The metrics of a run. {@link io.ringsim.metric.MetricTable} lists each metric once, as a function of the
 * {@link io.ringsim.metric.Measurements} of a run. Only {@link io.ringsim.metric.Metric} is public API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.metric;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
