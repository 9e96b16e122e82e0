package io.ringsim.workload;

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
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.statement.ConsistencyCodes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A TCP connection to the CQL server of a node. Only for simulations, in which the caller and the stream's callbacks
 * never run concurrently.
 */
final class CqlSocket implements CqlClient {
    private static final int STREAM_ID_LIMIT = 1 << 15;

    private record Pending(ByteString frame, Consumer<CqlReply> callback) {}

    private final Map<Integer, Pending> pendingRequests = new LinkedHashMap<>();
    /** The queue of outgoing frames, and the switch that aborts the connection. */
    private final Pair<BoundedSourceQueue<ByteString>, UniqueKillSwitch> socket;

    private ByteString receiveBuffer = ByteString.emptyByteString();
    private int lastStream;
    /** Whether the server has accepted the STARTUP request. Until then, statements are held back. */
    private boolean isReady;

    private boolean isClosed;

    CqlSocket(ActorSystem<?> system, InetSocketAddress server) {
        socket = Source.<ByteString>queue(STREAM_ID_LIMIT)
                .via(Tcp.get(system).outgoingConnection(server.getHostString(), server.getPort()))
                .viaMat(KillSwitches.single(), Keep.both())
                .map(this::onBytes)
                .to(Sink.onComplete(any -> close(isReady ? "the connection was closed" : "cannot connect")))
                .run(system);
        write(CqlFrames.encodeStartup(/* stream= */ 0));
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    /** Sends the statement as soon as the connection is ready. */
    @Override
    public void send(
            String cql, ConsistencyLevel level, long timestamp, CqlRequest.Paging paging, Consumer<CqlReply> callback) {
        // Stream IDs cycle from 1 to the limit. ID 0 belongs to the STARTUP request.
        lastStream = lastStream % (STREAM_ID_LIMIT - 1) + 1;
        var request = new Pending(
                CqlFrames.encodeQuery(lastStream, cql, ConsistencyCodes.codeOf(level), timestamp, paging), callback);
        pendingRequests.put(lastStream, request);
        if (isReady) {
            write(request.frame());
        }
    }

    private void write(ByteString frame) {
        if (socket.first().offer(frame).equals(QueueOfferResult.dropped())) {
            close("too many requests wait to be sent");
        }
    }

    private ByteString onBytes(ByteString bytes) {
        receiveBuffer = receiveBuffer.concat(bytes);
        while (hasCompleteFrame() && !isClosed) {
            var frame = receiveBuffer.take(CqlFrames.sizeOf(receiveBuffer));
            receiveBuffer = receiveBuffer.drop(frame.size());
            onResponse(CqlFrames.streamOf(frame), CqlFrames.decodeResponse(frame));
        }
        return bytes;
    }

    private boolean hasCompleteFrame() {
        return receiveBuffer.size() >= CqlFrames.HEADER_BYTES
                && receiveBuffer.size() >= CqlFrames.sizeOf(receiveBuffer);
    }

    /** Handles a response. The first one answers the STARTUP request. */
    private void onResponse(int stream, CqlReply response) {
        if (isReady) {
            var request = pendingRequests.remove(stream);
            if (request != null) {
                request.callback().accept(response);
            }
        } else if (response.status() == CqlReply.Status.OK) {
            isReady = true;
            List.copyOf(pendingRequests.values()).forEach(request -> write(request.frame()));
        } else {
            close(response.error());
        }
    }

    @Override
    public void close(String reason) {
        if (!isClosed) {
            isClosed = true;
            socket.second().abort(new IOException(reason));
            var failure = isReady ? CqlReply.connectionLost(reason) : CqlReply.notSent(reason);
            var failedRequests = List.copyOf(pendingRequests.values());
            pendingRequests.clear();
            failedRequests.forEach(request -> request.callback().accept(failure));
        }
    }
}
