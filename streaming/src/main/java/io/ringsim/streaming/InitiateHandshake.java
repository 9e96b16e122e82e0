package io.ringsim.streaming;

import akka.actor.typed.Behavior;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.spi.SessionRecord.State;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.StreamInitiate;
import io.ringsim.streaming.StreamMessage.StreamInitiateDone;
import io.ringsim.streaming.StreamMessage.StreamRequest;
import io.ringsim.streaming.StreamMessage.Summary;
import io.ringsim.streaming.StreamSession.Command;
import java.util.List;

/**
 * The handshake of Cassandra 0.6. A node that needs ranges sends StreamRequest. A node that has files lists them in
 * StreamInitiate, and sends the first file after the peer replies with StreamInitiateDone.
 */
record InitiateHandshake(StreamSession.Setup setup, SessionLifecycle lifecycle, Session session) implements Handshake {
    @Override
    public Behavior<Command> initiate(List<KeyspaceRanges> requests, List<StreamableFile> files) {
        if (requests.isEmpty()) {
            return announce(files, List.of());
        }
        setup.wire().send(new StreamRequest(setup.id(), setup.operation(), requests, OpenTasks.summaries(files)));
        lifecycle.enter(State.PREPARING);
        return lifecycle
                .negotiating()
                .onMessage(StreamInitiate.class, lifecycle.fromPeer(initiate -> accept(files, initiate)))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "waiting for files"))
                .build();
    }

    private Behavior<Command> accept(List<StreamableFile> files, StreamInitiate initiate) {
        lifecycle.enter(State.PREPARING);
        setup.wire().send(new StreamInitiateDone(setup.id()));
        return session.stream(files, initiate.summaries());
    }

    /** Announces this end's files and waits until the peer is ready to receive them. */
    private Behavior<Command> announce(List<StreamableFile> files, List<Summary> incoming) {
        setup.wire().send(new StreamInitiate(setup.id(), setup.operation(), lifecycle.summaries(files)));
        lifecycle.enter(State.PREPARING);
        return lifecycle
                .negotiating()
                .onMessage(StreamInitiateDone.class, lifecycle.fromPeer(ready -> session.stream(files, incoming)))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "announcing files"))
                .build();
    }

    /** Waits for the session's opening message: StreamRequest or StreamInitiate. */
    @Override
    public Behavior<Command> follow() {
        return lifecycle
                .negotiating()
                .onMessage(StreamRequest.class, lifecycle.fromPeer(this::onRequest))
                .onMessage(StreamInitiate.class, lifecycle.fromPeer(initiate -> accept(List.of(), initiate)))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "initialized"))
                .build();
    }

    private Behavior<Command> onRequest(StreamRequest request) {
        lifecycle.enter(State.PREPARING);
        return selecting(request.requests(), "selecting files", files -> announce(files, request.summaries()));
    }
}
