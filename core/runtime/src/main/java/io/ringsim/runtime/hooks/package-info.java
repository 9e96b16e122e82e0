/**
 * The methods that instrumented code calls in place of the JDK's, and the subclasses that replace the JDK's pools,
 * timers and random number generators. Only the Java agent refers to this package, by name. Not part of the API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.hooks;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
