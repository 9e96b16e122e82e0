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
    /**
     * The size above which a response is replaced with an error if the node has no memory for it. Only responses that
     * contain rows reach this size.
     */
    private static final int LARGE_RESPONSE_BYTES = 16 << 10;

    private final Inlet<ByteString> in = Inlet.create("Conversation.requests");
    private final Outlet<ByteString> out = Outlet.create("Conversation.answers");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final CqlConnection connection;
    private final ConnectionCodec codec;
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
            ConnectionCodec codec,
            CqlServerLimits limits,
            InFlightBytes inFlightBytes,
            Runnable onReady,
            Consumer<String> onDisconnect) {
        this.onReady = onReady;
        this.connection = connection;
        this.codec = codec;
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
            super(reason, /* cause= */ null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        }
    }

    /** The response to a request, and the number of in-flight bytes that were charged when the request started. */
    private record CompletedRequest(long chargedBytes, ByteString response) {}

    private final class Logic extends TimerGraphStageLogic implements InHandler, OutHandler, InFlightBytes.Holder {
        private static final String STALL_CHECK = "look";
        private static final String LOGIN_DEADLINE = "login";

        private final AsyncCallback<CompletedRequest> responseCallback = createAsyncCallback(this::onResponse);
        private final AsyncCallback<Throwable> failureCallback = createAsyncCallback(this::failStage);
        private final AsyncCallback<Boolean> evictionCallback = createAsyncCallback(any -> onEvicted());

        private final Queue<ByteString> responses = new ArrayDeque<>();
        private int requestsInFlight;
        /** The bytes of this connection's running requests and queued responses. */
        private long heldBytes;

        /** The bytes of buffered input that cannot be processed until the client sends more data or reads responses. */
        private long partialFrameBytes;

        private int requestsBeforeLogin;
        /** Whether the client has completed STARTUP and the login. */
        private boolean isReady;

        /** Whether the buffered bytes may contain a complete frame. */
        private boolean mayHaveFrame;

        private boolean isInputClosed;
        /** Whether the client has sent or read anything since the stall check was scheduled. */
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
                codec.add(received);
                mayHaveFrame = true;
            }
            advance();
        }

        /** Stops reading from the client. Requests in flight still receive their responses. */
        private void stopReading(String reason) {
            onDisconnect.accept(reason);
            isInputClosed = true;
            mayHaveFrame = false;
        }

        @Override
        public void onUpstreamFinish() {
            connection.close();
            isInputClosed = true;
            advance();
        }

        @Override
        public void onPull() {
            hasProgressed = true;
            advance();
        }

        private void onResponse(CompletedRequest completed) {
            requestsInFlight--;
            adjustHeldBytes(-completed.chargedBytes());
            enqueueResponse(completed.response());
            advance();
        }

        /**
         * Passes a response to the stage. May be called from any thread. A large response counts toward the node's
         * in-flight bytes until the stage has received it, and is replaced with an error if the node has no memory left.
         */
        private void deliver(ByteString frame, long chargedBytes, ByteString response) {
            if (response.size() <= LARGE_RESPONSE_BYTES) {
                responseCallback.invoke(new CompletedRequest(chargedBytes, response));
            } else if (inFlightBytes.isFull()) {
                // A small request can have a large response, and many may be admitted before the first one ends.
                var rejection = connection.reject(
                        frame, ErrorCode.OVERLOADED, "Server is in overloaded state. Too many unread responses");
                deliver(frame, chargedBytes, rejection);
            } else {
                int size = response.size();
                inFlightBytes.add(size);
                Stages.direct(FutureConverters.asJava(
                                responseCallback.invokeWithFeedback(new CompletedRequest(chargedBytes, response))))
                        .whenComplete((any, failure) -> inFlightBytes.add(-size));
            }
        }

        private void enqueueResponse(ByteString response) {
            adjustHeldBytes(response.size());
            responses.add(response);
        }

        private boolean hasCapacity() {
            if (!isReady) {
                return requestsInFlight == 0 && responses.isEmpty();
            }
            boolean isWithinConnectionLimits =
                    requestsInFlight + responses.size() < limits.requests() && heldBytes < limits.bytesPerConnection();
            // If the node's memory for requests is used up, a client must read its responses before it may start
            // another request.
            return isWithinConnectionLimits && (responses.isEmpty() || !inFlightBytes.isFull());
        }

        /** Sends responses and starts buffered requests as far as possible. Runs after every event of the stage. */
        private void advance() {
            updateReadiness();
            maybePushResponse();
            while (mayHaveFrame && hasCapacity()) {
                maybeStartNextRequest();
                updateReadiness();
                maybePushResponse();
            }
            boolean isAwaitingLogin = !isReady && !isInputClosed;
            if (isAwaitingLogin && codec.bufferedBytes() > 2L * CqlServerLimits.LOGIN_FRAME_BYTES) {
                abort("the client sent too much data before its login");
                return;
            }
            // Input that only waits for running requests is not reported, so that it cannot be evicted.
            boolean isWaitingForNode = mayHaveFrame && responses.isEmpty();
            setPartialFrameBytes(isWaitingForNode ? 0 : codec.bufferedBytes());

            if (!mayHaveFrame) {
                pullOrComplete();
            }
            maybeScheduleStallCheck();
        }

        /** Asks for more bytes or, after the end of the input, completes the stage once all responses are sent. */
        private void pullOrComplete() {
            if (isInputClosed) {
                if (responses.isEmpty() && requestsInFlight == 0) {
                    completeStage();
                }
            } else if (!hasBeenPulled(in) && hasCapacity()) {
                pull(in);
            }
        }

        private void maybeScheduleStallCheck() {
            boolean isWaitingForClient = !responses.isEmpty() || partialFrameBytes > 0;
            if (isWaitingForClient && !isTimerActive(STALL_CHECK)) {
                hasProgressed = false;
                scheduleOnce(STALL_CHECK, limits.stallTimeout());
            }
        }

        private void maybePushResponse() {
            if (!responses.isEmpty() && isAvailable(out)) {
                var response = responses.remove();
                adjustHeldBytes(-response.size());
                push(out, response);
            }
        }

        private void updateReadiness() {
            if (!isReady && connection.isReady()) {
                isReady = true;
                cancelTimer(LOGIN_DEADLINE);
                onReady.run();
            }
        }

        /** Reports the size of the buffered input to the node, which may {@link #evict} the input to free memory. */
        private void setPartialFrameBytes(long bytes) {
            if (bytes != partialFrameBytes) {
                partialFrameBytes = bytes;
                inFlightBytes.setIncomplete(this, bytes);
            }
        }

        /** Begins the next request, if its frame is complete. */
        private void maybeStartNextRequest() {
            try {
                var frame = codec.nextFrame(isReady ? limits.frame() : CqlServerLimits.LOGIN_FRAME_BYTES);
                mayHaveFrame = frame.isPresent();
                // An invalid header is answered with its own protocol error, not with the error for the login limits.
                frame.ifPresent(isReady || codec.isOutOfSync() ? this::startRequest : this::startRequestBeforeLogin);
            } catch (CqlError e) {
                enqueueResponse(connection.fatalError(e));
                stopReading(String.valueOf(e.getMessage()));
            }
            if (codec.isOutOfSync()) {
                stopReading("the client sent data that is not a native protocol frame");
            }
        }

        private void startRequestBeforeLogin(ByteString frame) {
            long length =
                    Math.max(FrameSplitter.lengthOf(frame), codec.uncompressedSize(frame) - FrameSplitter.HEADER_BYTES);
            if (length <= CqlServerLimits.LOGIN_FRAME_BYTES) {
                requestsBeforeLogin++;
                if (requestsBeforeLogin <= CqlServerLimits.LOGIN_REQUESTS) {
                    startRequest(frame);
                    return;
                }
            }
            var reason =
                    "Before STARTUP and the login are complete, a client may send " + CqlServerLimits.LOGIN_REQUESTS
                            + " requests of at most " + CqlServerLimits.LOGIN_FRAME_BYTES + " bytes";
            enqueueResponse(connection.reject(frame, ErrorCode.PROTOCOL_ERROR, reason));
            stopReading(reason);
        }

        @Override
        public void evict() {
            evictionCallback.invoke(true);
        }

        /** Frees the incomplete frame, because the node needs its memory for the frames of other clients. */
        private void onEvicted() {
            if (partialFrameBytes == 0) {
                return; // the frame was completed in the meantime
            }
            boolean isAwaitingRestOfRequest = isReady && !isInputClosed && !mayHaveFrame;
            var header = isAwaitingRestOfRequest ? codec.discardFrame() : Optional.<ByteString>empty();
            if (header.isEmpty()) {
                abort("incomplete frames use too much of the node's memory");
                return;
            }
            enqueueResponse(connection.reject(
                    header.get(), ErrorCode.OVERLOADED, "Server is in overloaded state. Too many incomplete requests"));
            advance();
        }

        private void abort(String reason) {
            onDisconnect.accept(reason);
            failStage(new ConnectionAborted(reason));
        }

        private void startRequest(ByteString frame) {
            long chargedBytes = MemoryBudget.REQUEST_BYTES + codec.uncompressedSize(frame);
            boolean isOverloaded = inFlightBytes.isFull();
            requestsInFlight++;
            adjustHeldBytes(chargedBytes);
            var pending = connection.respond(frame, isOverloaded);
            var response = pending.toCompletableFuture();
            if (response.isDone() && !response.isCompletedExceptionally()) {
                requestsInFlight--;
                adjustHeldBytes(-chargedBytes);
                enqueueResponse(response.join());
                return;
            }
            pending.whenComplete((encodedResponse, failure) -> {
                if (failure == null) {
                    deliver(frame, chargedBytes, encodedResponse);
                } else {
                    failureCallback.invoke(failure);
                }
            });
        }

        @Override
        public void onTimer(Object timerKey) {
            // Every branch after the first handles the stall check, which is the only other timer.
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
            connection.close();
            inFlightBytes.add(-heldBytes);
            setPartialFrameBytes(0);
        }
    }
}
