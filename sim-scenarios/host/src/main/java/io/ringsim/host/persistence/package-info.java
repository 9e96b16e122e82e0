/** The plugins for Akka Persistence, which {@code reference.conf} names. Each reaches the ring through a {@link io.ringsim.host.PersistenceTable}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.host.persistence;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
