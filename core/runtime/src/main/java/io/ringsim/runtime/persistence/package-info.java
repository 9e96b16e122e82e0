/**
 * The plugins that connect Akka Persistence and Distributed Data to the simulated journal. Akka loads them by the
 * names in {@code PersistenceConfig}, so the rest of the runtime works without those modules. Not part of the API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.persistence;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
