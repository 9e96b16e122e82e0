package io.ringsim.data;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The criteria that decide which tombstones can be purged.
 *
 * @param nowSeconds the current time, in seconds since the epoch, which determines what has expired
 * @param gcBefore tombstones created before this time, in seconds since the epoch, are past their grace period
 * @param maxPurgeableTimestamp the lowest timestamp of data outside this purge that a tombstone could shadow; only older
 *     tombstones are purged. {@link Long#MAX_VALUE} if there is no such data
 */
@API(status = API.Status.INTERNAL)
public record Purge(long nowSeconds, long gcBefore, long maxPurgeableTimestamp) {

    private boolean shouldPurge(long timestamp, long localDeletionTime) {
        return localDeletionTime < gcBefore && timestamp < maxPurgeableTimestamp;
    }

    public boolean shouldPurge(Deletion deletion) {
        return !deletion.isLive() && shouldPurge(deletion.markedForDeleteAt(), deletion.localDeletionTime());
    }

    /** Returns the deletion, or {@link Deletion#LIVE} if it is purged. */
    Deletion apply(Deletion deletion) {
        return shouldPurge(deletion) ? Deletion.LIVE : deletion;
    }

    boolean shouldPurge(Liveness liveness) {
        return !liveness.isEmpty()
                && !liveness.isLive(nowSeconds)
                && shouldPurge(liveness.timestamp(), liveness.localExpirationTime());
    }

    /**
     * Returns the cell after purging, or empty if it is dropped. An expired cell becomes a tombstone dated at its write
     * time, where its grace period starts. Follows Cassandra's {@code AbstractCell.purge}.
     */
    Optional<Cell> apply(Cell cell) {
        if (cell.isLive(nowSeconds)) {
            return Optional.of(cell);
        }
        if (shouldPurge(cell.timestamp(), cell.localDeletionTime())) {
            return Optional.empty();
        }
        return cell.isExpiring() ? apply(cell.toTombstone()) : Optional.of(cell);
    }
}
