/**
 * Immutable value types for the keyspaces and tables that the nodes of a cluster agree on. Start with
 * {@link io.ringsim.schema.Schema}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.schema;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
