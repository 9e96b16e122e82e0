/** Measurement rounds and results, which all benchmarks share. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.bench.harness;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
