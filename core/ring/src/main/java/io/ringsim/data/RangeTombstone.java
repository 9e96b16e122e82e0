package io.ringsim.data;

/**
 * The deletion of all rows in a slice of a partition. Immutable.
 *
 * @param slice the deleted rows
 */
public record RangeTombstone(Slice slice, Deletion deletion) {
    /**
     * Validates the deletion.
     *
     * @throws IllegalArgumentException if the deletion is {@link Deletion#LIVE}
     */
    public RangeTombstone {
        if (deletion.isLive()) {
            throw new IllegalArgumentException("a range tombstone must have a deletion time");
        }
    }
}
