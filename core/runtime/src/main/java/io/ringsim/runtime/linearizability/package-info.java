/**
 * The linearizability checker: the search for an order of recorded calls, and the report of a violation. It does not
 * depend on the simulation. Not part of the API.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.runtime.linearizability;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
