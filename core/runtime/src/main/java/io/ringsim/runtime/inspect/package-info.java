/**
 * Inspection of actors, messages, exceptions and stacks: their stable names, their text in reports, and the state that
 * an actor holds. This package knows nothing of a simulation. Not part of the API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.inspect;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
