package io.ringsim.cql.server;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.InHandler;
import akka.stream.stage.OutHandler;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import io.ringsim.cql.response.CqlError;
import io.ringsim.network.MemoryBudget;
import io.ringsim.runtime.Stages;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import scala.jdk.javaapi.FutureConverters;

/**
 * The Akka Streams stage that turns a client's bytes into response frames, which may complete out of order. The stage
 * applies backpressure when the connection has too many requests or bytes in flight. It closes the connection if the
 * client sends invalid data, stalls in the middle of a frame, or stops reading responses.
 *
 * <p>Until the client has logged in, it gets one small request at a time, for a limited time.
 */
final class CqlConnectionStage extends GraphStage<FlowShape<ByteString, ByteString>> {
    /** The size above which a response is replaced with an error if the node has no memory for it. Only rows are so large. */
    private static final int LARGE_RESPONSE_BYTES = 16 << 10;

    private final Inlet<ByteString> in = Inlet.create("Conversation.requests");
    private final Outlet<ByteString> out = Outlet.create("Conversation.answers");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final CqlConnection connection;
    private final ConnectionCodec framing;
    private final CqlServerLimits limits;
    private final InFlightBytes inFlightBytes;
    private final Runnable onReady;
    private final Consumer<String> onDisconnect;

    /**
     * Creates the stage for one connection.
     *
     * @param inFlightBytes the in-flight byte counter shared by all connections of the node
     * @param onReady runs when the client has completed STARTUP and the login
     * @param onDisconnect receives the reason when the stage closes the connection
     */
    CqlConnectionStage(
            CqlConnection connection,
            ConnectionCodec framing,
            CqlServerLimits limits,
            InFlightBytes inFlightBytes,
            Runnable onReady,
            Consumer<String> onDisconnect) {
        this.onReady = onReady;
        this.connection = connection;
        this.framing = framing;
        this.limits = limits;
        this.inFlightBytes = inFlightBytes;
        this.onDisconnect = onDisconnect;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    /**
     * Fails the stage so that the TCP connection is reset. A graceful close would wait for the client to read the
     * pending data.
     */
    static final class ConnectionAborted extends RuntimeException {
        ConnectionAborted(String reason) {
            super(reason, null, false, false);
        }
    }

    /** The bytes that a request counts for, and its response. */
    private record CompletedRequest(long bytes, ByteString answer) {}

    private final class Logic extends TimerGraphStageLogic implements InHandler, OutHandler, InFlightBytes.Holder {
        private static final String TIMEOUT_CHECK = "look";
        private static final String LOGIN_DEADLINE = "login";

        private final AsyncCallback<CompletedRequest> responseCallback = createAsyncCallback(this::onResponse);
        private final AsyncCallback<Throwable> failed = createAsyncCallback(this::failStage);
        private final AsyncCallback<Boolean> evicted = createAsyncCallback(any -> onEvicted());

        private final Queue<ByteString> responses = new ArrayDeque<>();
        private int inFlight;
        private long heldBytes;
        private long partialFrameBytes;
        private int requestsBeforeLogin;
        private boolean isReady;

        /** Whether the buffered bytes may contain a complete frame. */
        private boolean hasInput;

        private boolean isInputClosed;
        private boolean hasProgressed;

        Logic() {
            super(shape);
            setHandlers(in, out, this);
        }

        private void adjustHeldBytes(long delta) {
            heldBytes += delta;
            inFlightBytes.add(delta);
        }

        @Override
        public void preStart() {
            scheduleOnce(LOGIN_DEADLINE, CqlServerLimits.LOGIN_TIMEOUT);
        }

        @Override
        public void onPush() {
            hasProgressed = true;
            var received = grab(in);
            if (!isInputClosed) {
                framing.add(received);
                hasInput = true;
            }
            advance();
        }

        /** Stops reading from the client. Requests in flight still receive their responses. */
        private void stopReading(String reason) {
            onDisconnect.accept(reason);
            isInputClosed = true;
            hasInput = false;
        }

        @Override
        public void onUpstreamFinish() {
            isInputClosed = true;
            advance();
        }

        @Override
        public void onPull() {
            hasProgressed = true;
            advance();
        }

        private void onResponse(CompletedRequest completed) {
            inFlight--;
            adjustHeldBytes(-completed.bytes());
            add(completed.answer());
            advance();
        }

        /** Passes a response to the stage, from any thread. A large response counts while it waits for the stage. */
        private void deliver(ByteString frame, long bytes, ByteString answer) {
            if (answer.size() <= LARGE_RESPONSE_BYTES) {
                responseCallback.invoke(new CompletedRequest(bytes, answer));
            } else if (inFlightBytes.isFull()) {
                // A small request can have a large response, and many may have been admitted before the first one
                // ended.
                deliver(
                        frame,
                        bytes,
                        connection.reject(
                                frame,
                                ErrorCode.OVERLOADED,
                                "Server is in overloaded state. Too many unread responses"));
            } else {
                int size = answer.size();
                inFlightBytes.add(size);
                Stages.direct(FutureConverters.asJava(
                                responseCallback.invokeWithFeedback(new CompletedRequest(bytes, answer))))
                        .whenComplete((done, stopped) -> inFlightBytes.add(-size));
            }
        }

        private void add(ByteString answer) {
            adjustHeldBytes(answer.size());
            responses.add(answer);
        }

        private boolean hasCapacity() {
            if (!isReady) {
                return inFlight == 0 && responses.isEmpty();
            }
            return inFlight + responses.size() < limits.requests()
                    && heldBytes < limits.bytesPerConnection()
                    && (responses.isEmpty() || !inFlightBytes.isFull());
        }

        private void advance() {
            updateReadiness();
            pushResponse();
            while (hasInput && hasCapacity()) {
                readFrame();
                updateReadiness();
                pushResponse();
            }
            if (!isReady && !isInputClosed && framing.bufferedBytes() > 2L * CqlServerLimits.LOGIN_FRAME_BYTES) {
                abort("the client sent too much data before its login");
                return;
            }
            // Bytes that wait for the node are exempt from eviction; bytes that wait for the client to read are not.
            setPartialFrameBytes(hasInput && responses.isEmpty() ? 0 : framing.bufferedBytes());

            if (isInputClosed && !hasInput && responses.isEmpty() && inFlight == 0) {
                completeStage();
            } else if (!isInputClosed && !hasInput && !hasBeenPulled(in) && hasCapacity()) {
                pull(in);
            }
            if ((!responses.isEmpty() || partialFrameBytes > 0) && !isTimerActive(TIMEOUT_CHECK)) {
                hasProgressed = false;
                scheduleOnce(TIMEOUT_CHECK, limits.stallTimeout());
            }
        }

        private void pushResponse() {
            if (!responses.isEmpty() && isAvailable(out)) {
                var answer = responses.remove();
                adjustHeldBytes(-answer.size());
                push(out, answer);
            }
        }

        private void updateReadiness() {
            if (!isReady && connection.isReady()) {
                isReady = true;
                cancelTimer(LOGIN_DEADLINE);
                onReady.run();
            }
        }

        private void setPartialFrameBytes(long bytes) {
            if (bytes != partialFrameBytes) {
                partialFrameBytes = bytes;
                inFlightBytes.setIncomplete(this, bytes);
            }
        }

        /** Begins the next request, if its frame is complete. */
        private void readFrame() {
            try {
                var frame = framing.next(isReady ? limits.frame() : CqlServerLimits.LOGIN_FRAME_BYTES);
                hasInput = frame.isPresent();
                frame.ifPresent(isReady || framing.isOutOfSync() ? this::begin : this::beginBeforeLogin);
            } catch (CqlError e) {
                add(connection.fatalError(e));
                stopReading(String.valueOf(e.getMessage()));
            }
            if (framing.isOutOfSync()) {
                stopReading("the client sent data that is not a native protocol frame");
            }
        }

        private void beginBeforeLogin(ByteString frame) {
            long length =
                    Math.max(FrameSplitter.lengthOf(frame), framing.uncompressedSize(frame) - FrameSplitter.HEADER);
            if (length <= CqlServerLimits.LOGIN_FRAME_BYTES
                    && ++requestsBeforeLogin <= CqlServerLimits.LOGIN_REQUESTS) {
                begin(frame);
                return;
            }
            var reason =
                    "Before STARTUP and the login are complete, a client may send " + CqlServerLimits.LOGIN_REQUESTS
                            + " requests of at most " + CqlServerLimits.LOGIN_FRAME_BYTES + " bytes";
            add(connection.reject(frame, ErrorCode.PROTOCOL_ERROR, reason));
            stopReading(reason);
        }

        @Override
        public void evict() {
            evicted.invoke(true);
        }

        /** Frees the incomplete frame, because the node needs its memory for the frames of other clients. */
        private void onEvicted() {
            if (partialFrameBytes == 0) {
                return; // the frame was completed in the meantime
            }
            var header = isReady && !isInputClosed && !hasInput ? framing.discardFrame() : Optional.<ByteString>empty();
            if (header.isEmpty()) {
                abort("incomplete frames use too much of the node's memory");
                return;
            }
            add(connection.reject(
                    header.get(), ErrorCode.OVERLOADED, "Server is in overloaded state. Too many incomplete requests"));
            advance();
        }

        private void abort(String reason) {
            onDisconnect.accept(reason);
            failStage(new ConnectionAborted(reason));
        }

        private void begin(ByteString frame) {
            long bytes = MemoryBudget.REQUEST_BYTES + framing.uncompressedSize(frame);
            boolean isOverloaded = inFlightBytes.isFull();
            inFlight++;
            adjustHeldBytes(bytes);
            var pending = connection.respond(frame, isOverloaded);
            var answer = pending.toCompletableFuture();
            if (answer.isDone() && !answer.isCompletedExceptionally()) {
                inFlight--;
                adjustHeldBytes(-bytes);
                add(answer.join());
                return;
            }
            pending.whenComplete((frames, failure) -> {
                if (failure == null) {
                    deliver(frame, bytes, frames);
                } else {
                    failed.invoke(failure);
                }
            });
        }

        @Override
        public void onTimer(Object timerKey) {
            if (timerKey.equals(LOGIN_DEADLINE)) {
                abort("timed out waiting for STARTUP or the login");
            } else if (hasProgressed) {
                advance();
            } else if (!responses.isEmpty()) {
                abort("timed out waiting for the client to read its responses");
            } else if (partialFrameBytes > 0) {
                abort("timed out waiting for the rest of a frame");
            }
        }

        @Override
        public void postStop() {
            inFlightBytes.add(-heldBytes);
            setPartialFrameBytes(0);
        }
    }
}
