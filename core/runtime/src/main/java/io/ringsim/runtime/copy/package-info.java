/** Configures the generated methods that copy records. Not part of the API. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.copy;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
