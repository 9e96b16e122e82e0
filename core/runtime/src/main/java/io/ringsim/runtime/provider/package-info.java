/**
 * The actor ref providers and the dispatcher configurator of a simulated actor system, and the references
 * that they substitute. Akka loads them by the names in {@code WorldConfig}. Not part of the API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.provider;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
