package io.ringsim.data;

import org.apiguardian.api.API;

/**
 * A range tombstone marker: a position at which a range tombstone ends, starts, or both.
 *
 * @param position a position between rows, or at either end of the partition
 * @param before the deletion in effect before the marker; {@link Deletion#LIVE} if none
 * @param after the deletion in effect after the marker; must differ from {@code before}
 */
@API(status = API.Status.INTERNAL)
public record RangeTombstoneMarker(Position position, Deletion before, Deletion after) implements Unfiltered {
    public RangeTombstoneMarker {
        if (position.isAtRow() || before.equals(after)) {
            throw new IllegalArgumentException(
                    "a range tombstone marker must be between rows and change the deletion: at " + position + " from "
                            + before + " to " + after);
        }
    }

    public boolean opens() {
        return !after.isLive();
    }

    public boolean closes() {
        return !before.isLive();
    }
}
