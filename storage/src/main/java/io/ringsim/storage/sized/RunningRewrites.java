package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The rewrites that the compaction threads of a node are running. They share the throttle, and so advance equally. */
final class RunningRewrites {
    /** The default of {@code concurrent_compactors} with one data directory, and of {@code nodetool cleanup --jobs}. */
    private static final int THREADS = 2;

    private record Running(Rewrite rewrite, long copied) {
        long remaining() {
            return rewrite.bytes() - copied;
        }
    }

    private final List<Running> running = new ArrayList<>();

    /** The sum over all rewrites, which each write of a stream needs. */
    private long copied;

    int threads() {
        return running.size();
    }

    boolean hasIdleThread() {
        return running.size() < THREADS;
    }

    void start(Rewrite rewrite) {
        running.add(new Running(rewrite, 0));
    }

    /** Continues the rewrites of another disk with the same SSTables. */
    void copyFrom(RunningRewrites other) {
        running.addAll(other.running);
        copied += other.copied;
    }

    /** Returns the disk space of the unfinished copies. */
    long copied() {
        return copied;
    }

    /** Returns the bytes that the copies still need. */
    long remaining() {
        return running.stream().mapToLong(Running::remaining).sum();
    }

    /** Returns the bytes that all threads copy until the first of them is done. */
    long untilNextEnd() {
        return running.stream().mapToLong(Running::remaining).min().orElse(0) * running.size();
    }

    /** Returns the names of a table's files that are being rewritten. */
    Set<String> files(TableId table) {
        var names = new TreeSet<String>();
        for (var each : running) {
            if (each.rewrite().table().equals(table)) {
                each.rewrite().inputs().forEach(input -> names.add(input.file()));
            }
        }
        return names;
    }

    /** Divides at most {@link #untilNextEnd} bytes among the threads. */
    void advance(long bytes) {
        long share = bytes / running.size();
        running.replaceAll(each -> new Running(each.rewrite(), each.copied() + share));
        copied += share * running.size();
    }

    /** Removes and returns the rewrites whose copies are complete. */
    List<Rewrite> takeComplete() {
        var complete = running.stream()
                .filter(each -> each.remaining() == 0)
                .map(Running::rewrite)
                .toList();
        running.removeIf(each -> each.remaining() == 0);
        complete.forEach(rewrite -> copied -= rewrite.bytes());
        return complete;
    }

    void clear() {
        running.clear();
        copied = 0;
    }
}
