package io.ringsim.data;

import org.apiguardian.api.API;

/** A row whose cells are either on the heap, or read on demand. The methods are those of {@link Row}. */
@API(status = API.Status.INTERNAL)
public sealed interface RowData extends Unfiltered permits Row, LazyRow {
    /** {@return the serialized clustering} */
    Bytes clustering();

    /** {@return the primary key liveness} */
    Liveness liveness();

    /** {@return the row deletion} */
    Deletion deletion();

    /** {@return the sorted cells, including tombstones} */
    Iterable<Cell> cells();

    /** {@return whether the row has no cells, liveness or deletion} */
    boolean isEmpty();

    /** {@return this row without the data that a deletion shadows} */
    RowData dropShadowedBy(Deletion outer);

    /** {@return this row with expired cells converted to tombstones and purgeable tombstones dropped} */
    RowData purge(Purge purge);
}
