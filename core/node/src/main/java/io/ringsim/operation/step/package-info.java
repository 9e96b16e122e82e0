/**
 * The building blocks of every operation: its context, and the steps that wait, stream, hand off and persist.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.operation.step;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
