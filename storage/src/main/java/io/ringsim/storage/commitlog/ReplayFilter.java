package io.ringsim.storage.commitlog;

import io.ringsim.data.TableId;
import java.util.Optional;

/** Decides which mutations of a commit log must be replayed. */
@FunctionalInterface
public interface ReplayFilter {

    /**
     * Returns the log positions that the table has already flushed, or empty if the table is unknown or was dropped.
     */
    Optional<FlushedPositions> flushedPositions(TableId table);
}
