package io.ringsim.nodetool;

import java.util.Optional;

/** A parser for the rows of one nodetool table. */
sealed interface RowReader permits RingRows, StatusRows {
    /** Returns true if the line starts like a node row, even if the rest is malformed. */
    boolean startsRow(String line);

    /**
     * Parses a node row. Returns empty if the row is incomplete or malformed, in which case the cursor holds the
     * reason.
     *
     * @param datacenter the datacenter of the table, or an empty string if it is unknown
     */
    Optional<NodeLine> read(LineCursor cursor, String datacenter);
}
