/** The checks of what clients have read, and of what their writes have left on the replicas. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.check.client;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
