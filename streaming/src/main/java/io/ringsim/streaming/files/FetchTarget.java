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

    /** Whether the idle timeout applies to a call. */
    private enum Timeout {
        IDLE,
        NONE
    }

    private record Call(String action, Duration startedAt, Timeout timeout, Runnable onSuccess) {}

    private final ActorContext<FileFetch.Command> context;
    private final FileFetch.Setup setup;
    private final FileTransfer transfer;
    private final Clock clock;
    private @Nullable Call pendingCall;
    private long lastCallNumber;
    private Duration quietSince = Duration.ZERO;

    FetchTarget(ActorContext<FileFetch.Command> context, FileFetch.Setup setup, FileTransfer transfer) {
        this.context = context;
        this.setup = setup;
        this.transfer = transfer;
        this.clock = Clock.of(context.getSystem());
    }

    /** Discards the files that an earlier transfer has staged. */
    void prepare() {
        call("prepare", Timeout.IDLE, transfer.target::abort, () -> {});
    }

    void write(String file, long offset, ByteString content, Runnable onWritten) {
        call("write '" + file + "' to", Timeout.IDLE, () -> transfer.target.write(file, offset, content), onWritten);
    }

    /** Commits without a timeout, because the files could still become visible after the transfer had failed. */
    void commit() {
        call("commit", Timeout.NONE, transfer.target::commit, () -> {});
    }

    void abort() {
        call("abort", Timeout.IDLE, transfer.target::abort, () -> {});
    }

    private void call(String action, Timeout timeout, Supplier<CompletionStage<Done>> method, Runnable onSuccess) {
        lastCallNumber++;
        long number = lastCallNumber;
        quietSince = clock.now();
        pendingCall = new Call(action, quietSince, timeout, onSuccess);
        context.pipeToSelf(setup.calls().run(method), (done, failure) -> new FileFetch.TargetAnswered(number, failure));
    }

    boolean isBusy() {
        return pendingCall != null;
    }

    /** Returns false for the late answer to a call that has timed out. */
    boolean isAwaited(FileFetch.TargetAnswered answer) {
        return answer.call() == lastCallNumber;
    }

    /** Ends the unanswered call, and returns its failure, if any. */
    Optional<Failure> endCall(@Nullable Throwable failure) {
        var call = requireNonNull(pendingCall);
        pendingCall = null;
        if (failure == null) {
            call.onSuccess().run();
            return Optional.empty();
        }
        var target = transfer.target instanceof DirectoryFileSet directory ? directory.toString() : "the target";
        var detail = "cannot " + call.action() + " " + target + ": " + FileSetCalls.describe(failure);
        return Optional.of(new Failure(detail, FileSetCalls.unwrap(failure)));
    }

    /** Ends the unanswered call if it has timed out, and returns that failure. */
    Optional<Failure> endCallIfOverdue() {
        var timeout = setup.settings().idleTimeout();
        if (pendingCall == null || pendingCall.timeout() == Timeout.NONE) {
            return Optional.empty();
        }
        return hasElapsed(timeout, pendingCall.startedAt())
                ? endCall(new IOException("no answer within the idle-timeout of " + Amounts.duration(timeout)))
                : Optional.empty();
    }

    /** Logs what the fetch is waiting for, if no call has started for a while. */
    void warnIfQuiet(Step step) {
        if (hasElapsed(WARN_INTERVAL, quietSince)) {
            quietSince = clock.now();
            var awaited = pendingCall == null ? "for the member" : "to " + pendingCall.action() + " the target";
            context.getLog().warn("{} is waiting {} (step {})", transfer, awaited, step);
        }
    }

    private boolean hasElapsed(Duration duration, Duration since) {
        return clock.now().minus(since).compareTo(duration) >= 0;
    }
}
