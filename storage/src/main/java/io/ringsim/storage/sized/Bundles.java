package io.ringsim.storage.sized;

import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.StreamableFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Joins the small files of a selection into {@linkplain StreamableFile#bundleOf bundles}, each of which costs the events of
 * one file. All disks of a ring share one instance, from which a receiver gets the parts again. Not thread-safe.
 */
public final class Bundles {
    /** A selection needs more files than this, and a file is small if it has at most this part of the selection's bytes. */
    private static final int FILES_MIN = 200;

    /** A smaller selection streams in ordinary chunks, whose timing depends on the size of each file. */
    private static final long BYTES_MIN = 128 << 20;

    /** The receiver fsyncs all parts in a row, and the stream's window must bridge that time. */
    private static final int PARTS_MAX = 64;

    /**
     * A bundle has at most this part of the sender's SSTables, because it keeps them on disk until it is acknowledged. The
     * limit is the same for all sessions of a sender, so that they take turns in the same proportions as with single files.
     */
    private static final int PART_OF_STORE = 50;

    /**
     * A bundle has at most this part of the remaining files. The last fsyncs, and the last turns of sessions that share a
     * sender, decide when a session ends, so the last files are sent singly.
     */
    private static final int PART_OF_REST = 8;

    private final Map<FileIdentity, List<StreamableFile>> partsByBundle = new HashMap<>();
    private boolean isEnabled;

    Bundles() {}

    /** Makes later selections use bundles. Without this call, each file is sent by itself. */
    public void enable() {
        isEnabled = true;
    }

    /** Returns the files in their order, with consecutive small ones joined. */
    List<StreamableFile> join(List<StreamableFile> files, SizedStore sender) {
        long bytes = files.stream().mapToLong(StreamableFile::bytes).sum();
        if (!isEnabled || files.size() <= FILES_MIN || bytes < BYTES_MIN) {
            return files;
        }
        long smallBytes = bytes / FILES_MIN;
        int partsMax = Math.min(PARTS_MAX, sender.sstableCount() / PART_OF_STORE);
        var joined = new ArrayList<StreamableFile>();
        int start = 0;
        while (start < files.size()) {
            var first = files.get(start);
            var parts = files.subList(start, files.size()).stream()
                    .limit(Math.min(partsMax, (files.size() - start) / PART_OF_REST))
                    .takeWhile(file -> file.bytes() <= smallBytes && isAlike(file, first))
                    .toList();
            var next = parts.size() > 1 ? register(parts) : first;
            joined.add(next);
            start += next.sstableCount();
        }
        return joined;
    }

    /** Each table has its own task, and entire SSTables have their own throttles and costs. */
    private static boolean isAlike(StreamableFile file, StreamableFile other) {
        return file.table().equals(other.table()) && file.isEntire() == other.isEntire();
    }

    private StreamableFile register(List<StreamableFile> parts) {
        var bundle = StreamableFile.bundleOf(parts);
        partsByBundle.put(bundle.identity(), parts);
        return bundle;
    }

    /** Returns the parts of a bundle, or else the file itself. */
    List<StreamableFile> partsOf(StreamableFile file) {
        return partsByBundle.getOrDefault(file.identity(), List.of(file));
    }
}
