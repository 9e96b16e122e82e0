/**
 * The entry point through which a node turns a request into the behavior of an actor.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.operation.dispatch;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
