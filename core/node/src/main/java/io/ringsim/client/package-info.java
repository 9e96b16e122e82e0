/** Consistency levels, and the outcomes and traces of client requests. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.client;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
