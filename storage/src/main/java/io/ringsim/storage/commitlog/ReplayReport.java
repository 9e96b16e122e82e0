package io.ringsim.storage.commitlog;

import java.util.List;

/**
 * The result of a commit log replay.
 *
 * @param segments the number of segments read
 * @param replayed the number of mutations passed to the handler
 * @param alreadyFlushed the number of partition updates skipped because they are already in SSTables
 * @param unknownTableUpdates the number of partition updates skipped because their table does not exist or is quarantined
 * @param torn the segment tails that were never fsynced; these are normal after a crash
 * @param corrupt the fsynced but corrupt regions that were skipped under {@link ReplayPolicy#SKIP}
 */
public record ReplayReport(
        int segments,
        long replayed,
        long alreadyFlushed,
        long unknownTableUpdates,
        List<SkippedRegion> torn,
        List<SkippedRegion> corrupt) {
    public ReplayReport {
        torn = List.copyOf(torn);
        corrupt = List.copyOf(corrupt);
    }

    /**
     * A region of a segment file that replay skipped.
     *
     * @param offset the start of the region, in bytes
     * @param length the number of bytes skipped
     * @param reason the reason, worded for an operator
     */
    public record SkippedRegion(String path, long offset, long length, String reason) {
        @Override
        public String toString() {
            return path + " at offset " + offset + ": " + reason + "; skipped " + length + " bytes";
        }
    }
}
