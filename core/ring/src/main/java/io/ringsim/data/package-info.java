/** Immutable value types for stored data: partitions, rows, cells, tombstones and table metadata. */
@API(status = API.Status.INTERNAL)
@NullMarked
package io.ringsim.data;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
