package io.ringsim.streaming;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.Done;
import akka.NotUsed;
import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.stream.AbruptStageTerminationException;
import akka.stream.AbruptTerminationException;
import akka.stream.BoundedSourceQueue;
import akka.stream.Materializer;
import akka.stream.javadsl.RunnableGraph;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.storage.ReceiveId;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamSession.ContentFailed;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.duration.FiniteDuration;

/**
 * The dependencies, the lifetime and the common operators of the Akka streams of one session. Only the session's actor
 * may call {@link #run} and {@link #close}; the other methods are thread-safe.
 */
final class SessionStreams {
    private static final Duration PEER_REASON_WAIT = Duration.ofMillis(500);
    private static final Logger LOG = LoggerFactory.getLogger(SessionStreams.class);

    /** Ends a stream because of a fault, and carries the report for the session. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient ContentFailed report;

        Failure(ContentFailed report) {
            this(report, null);
        }

        Failure(ContentFailed report, @Nullable Throwable cause) {
            super(report.reason(), cause, /* enableSuppression= */ false, /* writableStackTrace= */ false);
            this.report = report;
        }
    }

    final SessionId id;
    final SessionWire wire;

    /** The id under which the store holds references to the outgoing SSTables. */
    final String selectionId;

    final StreamLimits limits;
    final ActorRef<LocalStore.Command> store;

    private final ActorContext<StreamSession.Command> context;
    private final CompletableFuture<Done> closing = new CompletableFuture<>();
    private @Nullable Materializer materializer;

    /** The latest reservation of the sending stream. */
    private volatile CompletableFuture<?> reservation = completedFuture(Done.done());

    SessionStreams(
            ActorContext<StreamSession.Command> context,
            SessionId id,
            SessionWire wire,
            String selectionId,
            StreamLimits limits,
            ActorRef<LocalStore.Command> store) {
        this.context = context;
        this.id = id;
        this.wire = wire;
        this.selectionId = selectionId;
        this.limits = limits;
        this.store = store;
    }

    /** Returns a queue that drops nothing. Its length is bounded by the files of the session, or by the sender's credit. */
    static <T> Source<T, BoundedSourceQueue<T>> queue() {
        return Source.queue(Integer.MAX_VALUE);
    }

    /**
     * Returns the piece when the node's throughput limits allow sending it. Akka's {@code throttle} does not fit, because
     * all sessions of a node share these limits, and an operator can change them at any time.
     */
    CompletionStage<Piece> throttle(Piece piece) {
        var allowed = limits.throttles()
                .reserve(piece.file().file(), piece.length(), wire.toOtherDatacenter(), this::schedule);
        reservation = allowed;
        wire.recorder().onReserved(allowed);
        if (isClosing()) {
            allowed.cancel(/* mayInterruptIfRunning= */ false);
        }
        return allowed.thenApply(any -> piece);
    }

    private Cancellable schedule(Duration delay, Runnable task) {
        return requireNonNull(materializer).scheduleOnce(FiniteDuration.fromNanos(delay.toNanos()), task);
    }

    /** Returns a sink that reports a failure of its stream to the session, and runs a task when the stream has ended. */
    <T> Sink<T, NotUsed> endSink(Runnable onEnd) {
        return Sink.onComplete(result -> {
            onEnd.run();
            if (result.isFailure() && !isClosing()) {
                report(result.failed().get());
            }
        });
    }

    private void report(Throwable cause) {
        if (cause instanceof Failure failure && failure.report.cause() == FailureCause.CONNECTION) {
            tellAfterPeerReason(failure.report);
        } else if (cause instanceof Failure failure) {
            tell(failure.report);
        } else if (!(cause instanceof AbruptStageTerminationException || cause instanceof AbruptTerminationException)) {
            LOG.error("a stream of session {} with {} failed", id, wire.peer(), cause);
            tell(new ContentFailed("internal error: " + cause));
        }
    }

    /** Runs a stream in a child of the session's actor. */
    <M> M run(RunnableGraph<M> stream) {
        if (materializer == null) {
            materializer = Materializer.createMaterializer(context);
        }
        return stream.run(materializer);
    }

    /**
     * Sends a message to the session, unless the session is closing. Closing the channels makes the streams fail, and
     * those expected failures must not be reported.
     */
    void tell(StreamSession.Local message) {
        if (!isClosing()) {
            context.getSelf().tell(message);
        }
    }

    /**
     * Reports a broken data channel after a short wait. A peer that fails closes its channel, and its SessionFailed has the
     * real cause, but may arrive later.
     */
    void tellAfterPeerReason(ContentFailed failure) {
        if (!isClosing()) {
            var system = context.getSystem();
            system.scheduler().scheduleOnce(PEER_REASON_WAIT, () -> tell(failure), system.executionContext());
        }
    }

    ReceiveId receiveId(File file) {
        return new ReceiveId(id.receivingFrom(wire.peer()), file.table());
    }

    /** Completes before the streams are stopped, so that a dependent action can unblock them. */
    CompletionStage<Done> closing() {
        return closing;
    }

    boolean isClosing() {
        return closing.isDone();
    }

    /** Completes {@link #closing}. */
    void unblock() {
        closing.complete(Done.done());
        reservation.cancel(/* mayInterruptIfRunning= */ false);
    }

    /** Stops the streams. */
    void close() {
        unblock();
        if (materializer != null) {
            materializer.shutdown();
        }
    }
}
