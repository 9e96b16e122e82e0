/** The measurements of a run. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.metric;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
