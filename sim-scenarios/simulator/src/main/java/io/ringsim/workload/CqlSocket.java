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
    private static final int STREAMS = 1 << 15;

    private record Pending(ByteString frame, Consumer<CqlReply> callback) {}

    private final Map<Integer, Pending> pending = new LinkedHashMap<>();
    private final Pair<BoundedSourceQueue<ByteString>, UniqueKillSwitch> socket;
    private ByteString received = ByteString.emptyByteString();
    private int lastStream;
    private boolean isReady;
    private boolean isClosed;

    CqlSocket(ActorSystem<?> system, InetSocketAddress server) {
        socket = Source.<ByteString>queue(STREAMS)
                .via(Tcp.get(system).outgoingConnection(server.getHostString(), server.getPort()))
                .viaMat(KillSwitches.single(), Keep.both())
                .map(this::onBytes)
                .to(Sink.onComplete(done -> close(isReady ? "the connection was closed" : "cannot connect")))
                .run(system);
        write(CqlFrames.startup(0));
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    /** Sends the statement as soon as the connection is ready. */
    @Override
    public void send(
            String cql, ConsistencyLevel level, long timestamp, CqlRequest.Paging paging, Consumer<CqlReply> callback) {
        lastStream = lastStream % (STREAMS - 1) + 1;
        var request = new Pending(
                CqlFrames.query(lastStream, cql, ConsistencyCodes.codeOf(level), timestamp, paging), callback);
        pending.put(lastStream, request);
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
        received = received.concat(bytes);
        while (received.size() >= CqlFrames.HEADER && received.size() >= CqlFrames.sizeOf(received) && !isClosed) {
            var frame = received.take(CqlFrames.sizeOf(received));
            received = received.drop(frame.size());
            onResponse(CqlFrames.streamOf(frame), CqlFrames.response(frame));
        }
        return bytes;
    }

    private void onResponse(int stream, CqlReply response) {
        if (isReady) {
            var request = pending.remove(stream);
            if (request != null) {
                request.callback().accept(response);
            }
        } else if (response.status() == CqlReply.Status.OK) {
            isReady = true;
            List.copyOf(pending.values()).forEach(request -> write(request.frame()));
        } else {
            close(response.error());
        }
    }

    @Override
    public void close(String reason) {
        if (!isClosed) {
            isClosed = true;
            socket.second().abort(new IOException(reason));
            var failure = isReady ? CqlReply.lost(reason) : CqlReply.notSent(reason);
            var failed = List.copyOf(pending.values());
            pending.clear();
            failed.forEach(request -> request.callback().accept(failure));
        }
    }
}
