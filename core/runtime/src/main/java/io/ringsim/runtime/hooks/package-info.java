/**
 * The methods that instrumented code calls in place of the JDK's, and the subclasses that replace the JDK's pools,
 * timers and random number generators. Only the Java agent refers to this package, by name. Not part of the API.
 *
 * <p>Outside a simulation, a hook should call the method that it replaces: an overload with the same effect may check
 * its arguments differently, and bypasses an override or a mock. {@code OutsideSimulationTest} compares every hook with
 * the JDK.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.hooks;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
