/** The decisions of a ring that follows its application's cluster, as pure functions and their values. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.follow;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
