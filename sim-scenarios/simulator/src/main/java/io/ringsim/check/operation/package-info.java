/** The checks of how operations end. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.check.operation;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
