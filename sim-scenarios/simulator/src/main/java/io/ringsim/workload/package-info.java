/**
 * Simulated clients that write and read, and record their attempts. Start with
 * {@link io.ringsim.workload.Workload}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.workload;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
