/**
 * Access to the Akka library on the class path: its package and version, its JVM-wide state, and its cluster
 * membership. This package knows nothing of a simulation. Not part of the API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.library;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
