package io.ringsim.scenario.hosts;

import akka.actor.typed.ActorSystem;
import akka.japi.Pair;
import akka.stream.BoundedSourceQueue;
import akka.stream.KillSwitches;
import akka.stream.QueueOfferResult;
import akka.stream.UniqueKillSwitch;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import io.ringsim.scenario.hosts.Response.Status;
import io.ringsim.workload.MeasuredRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * A client's TCP connection to the CQL server of a node. Each request gets exactly one response, and is never retried.
 * Only for simulations, in which the caller and the stream's callbacks never run concurrently.
 */
final class SimulatedCqlClient {
    private static final int STREAMS = 1 << 15;

    private record Pending(ByteString frame, Duration deadline, Consumer<Response> callback) {}

    private final Map<Integer, Pending> pending = new LinkedHashMap<>();
    private final Pair<BoundedSourceQueue<ByteString>, UniqueKillSwitch> socket;
    private ByteString received = ByteString.emptyByteString();
    private int lastStream;
    private boolean isReady;
    private boolean isClosed;

    SimulatedCqlClient(ActorSystem<?> system, String address, int port) {
        socket = Source.<ByteString>queue(STREAMS)
                .via(Tcp.get(system).outgoingConnection(address, port))
                .viaMat(KillSwitches.single(), Keep.both())
                .map(this::onBytes)
                .to(Sink.onComplete(done -> close(isReady ? "the connection was closed" : "cannot connect")))
                .run(system);
        write(CqlFrames.startup(0));
    }

    boolean isClosed() {
        return isClosed;
    }

    /**
     * Sends a request as soon as the connection is ready.
     *
     * @param frame returns the request for a stream id
     */
    void send(IntFunction<ByteString> frame, Duration deadline, Consumer<Response> callback) {
        lastStream = lastStream % (STREAMS - 1) + 1;
        var request = new Pending(frame.apply(lastStream), deadline, callback);
        pending.put(lastStream, request);
        if (isReady) {
            write(request.frame());
        }
    }

    /** Closes the connection if a request is past its deadline, as a driver does with a defunct connection. */
    void expire(Duration now) {
        if (pending.values().stream().anyMatch(request -> request.deadline().compareTo(now) <= 0)) {
            close(
                    MeasuredRequest.CLIENT_TIMEOUT,
                    isReady ? "no response before the client's timeout" : "cannot connect");
        }
    }

    private void write(ByteString frame) {
        if (socket.first().offer(frame).equals(QueueOfferResult.dropped())) {
            close("too many requests wait to be sent");
        }
    }

    private ByteString onBytes(ByteString bytes) {
        received = received.concat(bytes);
        while (received.size() >= CqlFrames.HEADER && received.size() >= CqlFrames.sizeOf(received) && !isClosed) {
            var frame = received.take(CqlFrames.sizeOf(received));
            received = received.drop(frame.size());
            onResponse(CqlFrames.streamOf(frame), CqlFrames.response(frame));
        }
        return bytes;
    }

    private void onResponse(int stream, Response response) {
        if (isReady) {
            var request = pending.remove(stream);
            if (request != null) {
                request.callback().accept(response);
            }
        } else if (response.status() == Status.OK) {
            isReady = true;
            List.copyOf(pending.values()).forEach(request -> write(request.frame()));
        } else {
            close(response.error());
        }
    }

    /** Closes the connection. Pending requests fail with the given reason. */
    void close(String reason) {
        close("connection-lost", reason);
    }

    private void close(String errorKind, String reason) {
        if (!isClosed) {
            isClosed = true;
            socket.second().abort(new IOException(reason));
            var failure = Response.of(
                    isReady ? Status.UNKNOWN : Status.REJECTED,
                    isReady ? errorKind : MeasuredRequest.NO_COORDINATOR,
                    reason);
            var failed = List.copyOf(pending.values());
            pending.clear();
            failed.forEach(request -> request.callback().accept(failure));
        }
    }
}
