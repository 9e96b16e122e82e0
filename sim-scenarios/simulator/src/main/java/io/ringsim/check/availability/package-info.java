/**
 * The checks that a healthy ring serves its clients. Start with
 * {@link io.ringsim.check.availability.AvailabilityChecker}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.check.availability;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
