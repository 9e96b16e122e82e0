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
    private final Map<String, Long> writtenBytes = new TreeMap<>();
    private final Queue<FileSet.Entry> emptyFiles = new ArrayDeque<>();
    private List<FileTail> requestedTails = List.of();
    private int completedFiles;
    private long totalWrittenBytes;

    ReceivedFiles(FileListing listing) {
        this.listing = listing;
        this.digest = listing.digest();
        this.totalBytes =
                listing.files().stream().mapToLong(FileSet.Entry::size).sum();
        emptyFiles.addAll(
                listing.files().stream().filter(file -> file.size() == 0).toList());
    }

    String digest() {
        return digest;
    }

    /**
     * Returns the missing ranges for a new session to request. Also records the file tails in these ranges, so that
     * {@link #requestedTail} can resolve the sequence numbers of that session.
     */
    List<TokenRange> beginRequestForMissing() {
        var ranges = listing.missingRanges(writtenBytes);
        requestedTails = listing.tails(ranges);
        return ranges;
    }

    Optional<FileTail> requestedTail(int sequence) {
        return sequence >= 0 && sequence < requestedTails.size()
                ? Optional.of(requestedTails.get(sequence))
                : Optional.empty();
    }

    /** Removes and returns the next entry that has no content, and therefore needs no session. */
    Optional<FileSet.Entry> takeEmptyFile() {
        return Optional.ofNullable(emptyFiles.poll());
    }

    long writtenBytes(FileSet.Entry file) {
        return writtenBytes.getOrDefault(file.name(), 0L);
    }

    void recordWritten(FileSet.Entry file, long count) {
        totalWrittenBytes += count;
        if (writtenBytes.merge(file.name(), count, Long::sum) == file.size()) {
            completedFiles++;
        }
    }

    boolean isComplete() {
        return completedFiles == listing.files().size() && totalWrittenBytes == totalBytes;
    }

    FileTransfer.Progress progress(FileTransfer.Step step, int retries, int resumptions) {
        return new FileTransfer.Progress(
                step, completedFiles, listing.files().size(), totalWrittenBytes, totalBytes, retries, resumptions);
    }
}
