package io.ringsim.streaming;

import io.ringsim.data.TableId;
import io.ringsim.spi.SessionRecord.File;
import io.ringsim.spi.SessionRecord.Outcome;
import io.ringsim.spi.SessionRecord.Side;
import io.ringsim.storage.StreamableFile;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The changes of a {@link Side} of a session's record. A change of a file that has not started is ignored. */
final class Sides {
    private Sides() {}

    static Side withTotals(Side side, List<StreamMessage.Summary> summaries) {
        int files = summaries.stream().mapToInt(StreamMessage.Summary::files).sum();
        long bytes = summaries.stream().mapToLong(StreamMessage.Summary::bytes).sum();
        var skipped =
                summaries.stream().filter(StreamMessage.Summary::isCommitted).toList();
        int skippedFiles =
                skipped.stream().mapToInt(StreamMessage.Summary::files).sum();
        long skippedBytes =
                skipped.stream().mapToLong(StreamMessage.Summary::bytes).sum();
        return new Side(
                files,
                bytes,
                side.bytes(),
                side.progressBytes() + skippedBytes,
                side.retries(),
                side.files(),
                skippedFiles,
                skippedBytes);
    }

    /** Adds a file of which the receiver has kept a part or all. It has had no attempt in this session. */
    static Side withReused(Side side, int sequence, ReusedFile reused) {
        var file = reused.file();
        var outcome = reused.isWhole() ? Outcome.TRANSFERRED : Outcome.IN_TRANSIT;
        return withFile(
                side,
                Optional.empty(),
                new File(
                        file.table().toString(),
                        sequence,
                        file.sstable(),
                        file.components(),
                        file.bytes(),
                        reused.offset(),
                        /* attempts= */ 0,
                        outcome,
                        reused.offset()));
    }

    /** Returns the size of the largest reused file whose checksums the receiver has yet to verify, or 0. */
    static long largestUnverified(Side side) {
        return side.files().stream()
                .filter(file -> file.reusedBytes() > 0 && file.outcome() == Outcome.TRANSFERRED)
                .mapToLong(File::bytes)
                .max()
                .orElse(0);
    }

    /** Describes a file that has yet to be sent. */
    static File unstarted(StreamableFile file, int sequence) {
        return new File(
                file.table().toString(),
                sequence,
                file.sstable(),
                file.components(),
                file.bytes(),
                /* position= */ 0,
                /* attempts= */ 0,
                Outcome.IN_TRANSIT);
    }

    /** Adds a file, or another attempt of a file. */
    static Side withAttempt(Side side, StreamMessage.File start) {
        var previous = find(side, start.table(), start.sequence());
        var header = start.header();
        var file = new File(
                start.table().toString(),
                start.sequence(),
                header.sstable(),
                header.components(),
                header.bytes(),
                start.offset(),
                previous.map(File::attempts).orElse(0) + 1,
                Outcome.IN_TRANSIT,
                Math.min(start.offset(), previous.map(File::reusedBytes).orElse(0L)));
        return withFile(side, previous, file);
    }

    static Side withContent(Side side, TableId table, int sequence, long offset, long length) {
        var counted = plus(side, length, /* retries= */ 0);
        boolean isLast = find(side, table, sequence)
                .filter(file -> file.outcome() == Outcome.IN_TRANSIT && offset + length == file.bytes())
                .isPresent();
        return isLast ? withOutcome(counted, table, sequence, Outcome.TRANSFERRED) : counted;
    }

    static Side withPosition(Side side, TableId table, int sequence, long position) {
        return change(side, table, sequence, file -> file.isDurable() ? file : copy(file, position, file.outcome()));
    }

    static Side withOutcome(Side side, TableId table, int sequence, Outcome outcome) {
        // A kept file that is damaged on the disk is sent for the first time, which is no retry.
        boolean isRetry = outcome == Outcome.RETRY_REQUESTED
                && find(side, table, sequence)
                        .filter(file -> file.attempts() == 0)
                        .isEmpty();
        var counted = plus(side, /* bytes= */ 0, isRetry ? 1 : 0);
        return change(
                counted,
                table,
                sequence,
                file -> copy(file, outcome == Outcome.DURABLE ? file.bytes() : file.position(), outcome));
    }

    static Side withVisible(Side side, TableId table) {
        var files = SideFiles.of(side);
        for (var file : files.ofTable(table.toString())) {
            files = files.with(copy(file, file.position(), Outcome.VISIBLE));
        }
        return withFiles(side, files, side.progressBytes());
    }

    static Optional<File> find(Side side, TableId table, int sequence) {
        return SideFiles.of(side).find(table.toString(), sequence);
    }

    private static Side change(Side side, TableId table, int sequence, UnaryOperator<File> change) {
        var previous = find(side, table, sequence);
        return previous.map(file -> withFile(side, previous, change.apply(file)))
                .orElse(side);
    }

    private static Side withFile(Side side, Optional<File> previous, File file) {
        var files = SideFiles.of(side).with(file);
        long addedProgress = file.position() - previous.map(File::position).orElse(0L);
        return withFiles(side, files, side.progressBytes() + addedProgress);
    }

    private static Side withFiles(Side side, List<File> files, long progressBytes) {
        return new Side(
                side.totalFiles(),
                side.totalBytes(),
                side.bytes(),
                progressBytes,
                side.retries(),
                files,
                side.skippedFiles(),
                side.skippedBytes());
    }

    static Side plus(Side side, long bytes, int retries) {
        return new Side(
                side.totalFiles(),
                side.totalBytes(),
                side.bytes() + bytes,
                side.progressBytes(),
                side.retries() + retries,
                side.files(),
                side.skippedFiles(),
                side.skippedBytes());
    }

    private static File copy(File file, long position, Outcome outcome) {
        return new File(
                file.table(),
                file.sequence(),
                file.sstable(),
                file.components(),
                file.bytes(),
                position,
                file.attempts(),
                outcome,
                file.reusedBytes());
    }
}
