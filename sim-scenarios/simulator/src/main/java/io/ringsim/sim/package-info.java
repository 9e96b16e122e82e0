/**
 * The API with which Java code drives a complete ring in one deterministic simulation, and the plug-in interfaces that
 * receive such a ring. Start with {@link io.ringsim.sim.SimulatedRing}.
 */
@API(status = API.Status.EXPERIMENTAL)
@NullMarked
package io.ringsim.sim;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
