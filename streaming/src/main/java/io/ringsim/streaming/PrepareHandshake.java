package io.ringsim.streaming;

import akka.actor.typed.Behavior;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.spi.SessionRecord.State;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Prepare;
import io.ringsim.streaming.StreamMessage.StreamInit;
import io.ringsim.streaming.StreamSession.Command;
import java.util.List;

/**
 * The handshake of Cassandra 2.1. The initiator opens two connections with a StreamInit on each, then sends Prepare
 * with its requests and file summaries. The follower replies with its own Prepare only if ranges were requested, so an
 * initiator without requests does not wait.
 */
record PrepareHandshake(StreamSession.Setup setup, SessionLifecycle lifecycle, Session session) implements Handshake {
    @Override
    public Behavior<Command> initiate(List<KeyspaceRanges> requests, List<StreamableFile> files) {
        setup.wire().send(new StreamInit(setup.id(), setup.operation(), /* forOutgoing= */ true));
        setup.wire().send(new StreamInit(setup.id(), setup.operation(), /* forOutgoing= */ false));
        lifecycle.enter(State.PREPARING);
        setup.wire().send(new Prepare(setup.id(), requests, OpenTasks.summaries(files)));
        return requests.isEmpty() ? session.stream(files, List.of()) : awaitingPrepare(files);
    }

    /** Waits for the follower's Prepare, which lists the files that the follower will send. */
    private Behavior<Command> awaitingPrepare(List<StreamableFile> files) {
        return lifecycle
                .negotiating()
                .onMessage(Prepare.class, lifecycle.fromPeer(incoming -> session.stream(files, incoming.summaries())))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "preparing"))
                .build();
    }

    @Override
    public Behavior<Command> follow() {
        return initialized(/* hasBothConnections= */ false);
    }

    /** Waits for the second StreamInit and for the initiator's Prepare. */
    private Behavior<Command> initialized(boolean hasBothConnections) {
        return lifecycle
                .negotiating()
                .onMessage(
                        StreamInit.class,
                        init -> !hasBothConnections && !init.forOutgoing(),
                        lifecycle.fromPeer(init -> initialized(/* hasBothConnections= */ true)))
                .onMessage(Prepare.class, prepare -> hasBothConnections, lifecycle.fromPeer(this::onPrepare))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "initialized"))
                .build();
    }

    private Behavior<Command> onPrepare(Prepare prepare) {
        lifecycle.enter(State.PREPARING);
        if (prepare.requests().isEmpty()) {
            return session.stream(List.of(), prepare.summaries());
        }
        return selecting(prepare.requests(), "preparing", files -> {
            setup.wire().send(new Prepare(setup.id(), List.of(), lifecycle.summaries(files)));
            return session.stream(files, prepare.summaries());
        });
    }
}
