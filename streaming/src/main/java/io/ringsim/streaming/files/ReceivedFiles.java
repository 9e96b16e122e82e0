package io.ringsim.streaming.files;

import io.ringsim.ring.TokenRange;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;

/** The record of how much of a listing has been written to the target, which outlives sessions. Not thread-safe. */
final class ReceivedFiles {
    private final FileListing listing;
    private final String digest;
    private final long totalBytes;
    private final Map<String, Long> written = new TreeMap<>();
    private final Queue<FileSet.Entry> emptyFiles = new ArrayDeque<>();
    private List<FileTail> requested = List.of();
    private int files;
    private long bytes;

    ReceivedFiles(FileListing listing) {
        this.listing = listing;
        this.digest = listing.digest();
        this.totalBytes =
                listing.files().stream().mapToLong(FileSet.Entry::size).sum();
        listing.files().stream().filter(file -> file.size() == 0).forEach(emptyFiles::add);
    }

    String digest() {
        return digest;
    }

    /** Returns the ranges for a new session, to which sequence numbers refer from now on. */
    List<TokenRange> requestMissing() {
        var ranges = listing.missing(written);
        requested = listing.tails(ranges);
        return ranges;
    }

    Optional<FileTail> requested(int sequence) {
        return sequence >= 0 && sequence < requested.size() ? Optional.of(requested.get(sequence)) : Optional.empty();
    }

    /** Removes and returns the next entry that has no content, and therefore needs no session. */
    Optional<FileSet.Entry> takeEmptyFile() {
        return Optional.ofNullable(emptyFiles.poll());
    }

    long written(FileSet.Entry file) {
        return written.getOrDefault(file.name(), 0L);
    }

    void add(FileSet.Entry file, long count) {
        bytes += count;
        if (written.merge(file.name(), count, Long::sum) == file.size()) {
            files++;
        }
    }

    boolean isComplete() {
        return files == listing.files().size() && bytes == totalBytes;
    }

    FileTransfer.Progress progress(FileTransfer.Step step, int retries, int resumptions) {
        return new FileTransfer.Progress(step, files, listing.files().size(), bytes, totalBytes, retries, resumptions);
    }
}
