package io.ringsim.data;

import org.apiguardian.api.API;

/**
 * An element of a partition in clustering order: a row or a range tombstone marker.
 */
@API(status = API.Status.INTERNAL)
public sealed interface Unfiltered permits RowData, RangeTombstoneMarker {
    /** {@return the position of this element in the partition} */
    Position position();
}
