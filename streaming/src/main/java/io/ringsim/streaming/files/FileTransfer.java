package io.ringsim.streaming.files;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.Done;
import akka.NotUsed;
import akka.actor.Address;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import io.ringsim.streaming.files.FileStreamingException.Reason;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One fetch of a file set, which runs whether or not it is observed. Thread-safe, and no method blocks. */
public final class FileTransfer {
    /** The activity of a transfer. */
    public enum Step {
        /** Waits for the member's list of files. The totals are still 0. */
        LISTING,
        /** Receives content and writes it to the target. */
        STREAMING,
        /** Waits for the member to send content again after an interruption. */
        RESUMING,
        /** Waits for the target to make the files durable and visible. */
        COMMITTING,
        /** All files are visible in the target. */
        COMPLETED
    }

    /**
     * The state of a transfer. No count ever decreases. Immutable.
     *
     * @param step the current activity
     * @param files the number of entries that are completely written
     * @param totalFiles the number of entries in the set, including empty directories
     * @param bytes the bytes that are verified and written
     * @param totalBytes the size of the set in bytes
     * @param retries how many times content arrived corrupt
     * @param resumptions how many times the transfer continued after an interruption
     */
    public record Progress(
            Step step, int files, int totalFiles, long bytes, long totalBytes, int retries, int resumptions) {
        /** {@return the written share of the bytes, from 0 to 100} It is 100 only after the commit. */
        public int percent() {
            return step == Step.COMPLETED ? 100 : (int) Math.min(99, 100.0 * bytes / Math.max(1, totalBytes));
        }
    }

    /** A state, and a future that completes with true when there is a newer state, or with false if there will be none. */
    private record Published(Progress progress, CompletableFuture<Boolean> superseded) {}

    final String set;
    final Address member;
    final FileSet target;

    private final CompletableFuture<Progress> result = new CompletableFuture<>();
    private final CompletableFuture<Done> cancellation = new CompletableFuture<>();
    private volatile Published latest =
            new Published(new Progress(Step.LISTING, 0, 0, 0, 0, 0, 0), new CompletableFuture<>());
    private volatile boolean hasEnded;

    FileTransfer(String set, Address member, FileSet target) {
        this.set = set;
        this.member = member;
        this.target = target;
    }

    /**
     * Returns the current state and then its changes. A slow subscriber skips states and does not slow the transfer. The
     * source can be run any number of times, and cancelling it does not cancel the transfer.
     *
     * @return a source that completes after {@link Step#COMPLETED}, or fails like {@link #result}
     */
    public Source<Progress, NotUsed> progress() {
        return Source.unfoldAsync(completedFuture(true), superseded -> superseded.thenApply(this::nextState));
    }

    /** Returns the latest state with the future that signals its successor, or empty to complete the source. */
    private Optional<Pair<CompletableFuture<Boolean>, Progress>> nextState(boolean hasNewer) {
        Published state = latest;
        return hasNewer ? Optional.of(Pair.create(state.superseded(), state.progress())) : Optional.empty();
    }

    /**
     * Returns the outcome.
     *
     * @return a stage that completes with the final state once the target has committed, or fails with a
     *     {@link FileStreamingException} once the target has aborted
     */
    public CompletionStage<Progress> result() {
        return result.copy();
    }

    /** Cancels the transfer, which aborts the target and fails the result. Has no effect once the commit has begun. */
    public void cancel() {
        cancellation.complete(Done.done());
    }

    CompletionStage<Done> cancellation() {
        return cancellation;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    boolean writesTo(FileSet other) {
        return target == other || (target instanceof DirectoryFileSet directory && directory.hasSamePath(other));
    }

    Progress latestProgress() {
        return latest.progress();
    }

    void publish(Progress progress) {
        var previous = latest;
        latest = new Published(progress, new CompletableFuture<>());
        previous.superseded().complete(true);
    }

    void complete(Progress progress) {
        hasEnded = true;
        publish(progress);
        latest.superseded().complete(false);
        result.complete(progress);
    }

    void fail(FileStreamingException failure) {
        hasEnded = true;
        latest.superseded().completeExceptionally(failure);
        result.completeExceptionally(failure);
    }

    FileStreamingException newFailure(Reason reason, String detail, @Nullable Throwable cause) {
        return new FileStreamingException(reason, this + " failed: " + detail, cause);
    }

    @Override
    public String toString() {
        return "fetching '" + set + "' from " + member;
    }
}
