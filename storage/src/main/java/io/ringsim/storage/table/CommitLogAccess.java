package io.ringsim.storage.table;

import io.ringsim.data.TableId;
import io.ringsim.storage.commitlog.CommitLogPosition;
import java.io.IOException;

/** The commit log operations that a table needs for flushing and dropping. */
public interface CommitLogAccess {

    /** Returns the position after the last appended entry. */
    CommitLogPosition appendedPosition();

    /**
     * Fsyncs the log up to the position. A flush calls this so that a power loss cannot leave a multi-table mutation in
     * only the flushed table.
     */
    void sync(CommitLogPosition upTo) throws IOException;

    /**
     * Records that the table's mutations between the two positions are durable in SSTables, so that the log may discard
     * them.
     */
    void markClean(TableId table, CommitLogPosition from, CommitLogPosition upTo) throws IOException;
}
