/** Benchmarks of plans and seed sweeps. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.bench.simulator;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
