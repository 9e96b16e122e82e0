package io.ringsim.streaming.files;

import static java.util.Objects.requireNonNull;

import akka.Done;
import akka.actor.typed.javadsl.ActorContext;
import akka.util.ByteString;
import io.ringsim.data.Amounts;
import io.ringsim.runtime.Clock;
import io.ringsim.streaming.files.FileTransfer.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a {@link FileFetch} to its target, one at a time. A call can outlive the session that caused it. Not
 * thread-safe: only the actor of the fetch uses it.
 */
final class FetchTarget {
    private static final Duration WARN_INTERVAL = Duration.ofSeconds(8);

    /** The reason why a call failed. */
    record Failure(String detail, Throwable cause) {}

    private record Call(String action, Duration startedAt, boolean hasTimeout, Runnable onSuccess) {}

    private final ActorContext<FileFetch.Command> context;
    private final FileFetch.Setup setup;
    private final FileTransfer transfer;
    private final Clock clock;
    private @Nullable Call unanswered;
    private long calls;
    private Duration quietSince = Duration.ZERO;

    FetchTarget(ActorContext<FileFetch.Command> context, FileFetch.Setup setup, FileTransfer transfer) {
        this.context = context;
        this.setup = setup;
        this.transfer = transfer;
        this.clock = Clock.of(context.getSystem());
    }

    /** Discards the files that an earlier transfer has staged. */
    void prepare() {
        call("prepare", true, transfer.target::abort, () -> {});
    }

    void write(String file, long offset, ByteString content, Runnable onWritten) {
        call("write '" + file + "' to", true, () -> transfer.target.write(file, offset, content), onWritten);
    }

    /** Commits without a timeout, because the files could still become visible after the transfer had failed. */
    void commit() {
        call("commit", false, transfer.target::commit, () -> {});
    }

    void abort() {
        call("abort", true, transfer.target::abort, () -> {});
    }

    private void call(String action, boolean hasTimeout, Supplier<CompletionStage<Done>> method, Runnable onSuccess) {
        long number = ++calls;
        quietSince = clock.now();
        unanswered = new Call(action, quietSince, hasTimeout, onSuccess);
        context.pipeToSelf(setup.calls().run(method), (done, failed) -> new FileFetch.TargetAnswered(number, failed));
    }

    boolean isBusy() {
        return unanswered != null;
    }

    /** Returns false for the late answer to a call that has timed out. */
    boolean isAwaited(FileFetch.TargetAnswered answer) {
        return answer.call() == calls;
    }

    /** Ends the unanswered call, and returns its failure, if any. */
    Optional<Failure> endCall(@Nullable Throwable failed) {
        var call = requireNonNull(unanswered);
        unanswered = null;
        if (failed == null) {
            call.onSuccess().run();
            return Optional.empty();
        }
        var target = transfer.target instanceof DirectoryFileSet directory ? directory.toString() : "the target";
        var detail = "cannot " + call.action() + " " + target + ": " + FileSetCalls.describe(failed);
        return Optional.of(new Failure(detail, FileSetCalls.unwrap(failed)));
    }

    /** Ends the unanswered call if it has timed out, and returns that failure. */
    Optional<Failure> endCallIfOverdue() {
        var timeout = setup.settings().idleTimeout();
        return unanswered != null && unanswered.hasTimeout() && hasElapsed(timeout, unanswered.startedAt())
                ? endCall(new IOException("no answer within the idle-timeout of " + Amounts.duration(timeout)))
                : Optional.empty();
    }

    /** Logs what the fetch is waiting for, if no call has started for a while. */
    void warnIfQuiet(Step step) {
        if (hasElapsed(WARN_INTERVAL, quietSince)) {
            quietSince = clock.now();
            var awaited = unanswered == null ? "for the member" : "to " + unanswered.action() + " the target";
            context.getLog().warn("{} is waiting {} (step {})", transfer, awaited, step);
        }
    }

    private boolean hasElapsed(Duration duration, Duration since) {
        return clock.now().minus(since).compareTo(duration) >= 0;
    }
}
