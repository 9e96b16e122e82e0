package io.ringsim.streaming;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Prepare;
import io.ringsim.streaming.StreamMessage.StreamInit;
import io.ringsim.streaming.StreamMessage.Summary;
import io.ringsim.streaming.StreamSession.Command;
import io.ringsim.streaming.StreamSession.FilesSelected;
import java.util.List;

/**
 * The handshake of Cassandra 2.1. The initiator opens two connections with a StreamInit on each, then sends Prepare
 * with its requests and file summaries. The follower replies with its own Prepare only if ranges were requested, so an
 * initiator without requests does not wait.
 */
record PrepareHandshake(StreamSession.Setup setup, SessionLifecycle lifecycle, Session session) implements Handshake {
    @Override
    public Behavior<Command> initiate(List<KeyspaceRanges> requests, List<StreamableFile> files) {
        setup.wire().send(new StreamInit(setup.id(), setup.operation(), true));
        setup.wire().send(new StreamInit(setup.id(), setup.operation(), false));
        lifecycle.enter(SessionStep.Type.PREPARING);
        setup.wire().send(new Prepare(setup.id(), requests, OpenTasks.summaries(files)));
        return requests.isEmpty() ? session.stream(files, List.of()) : awaitingPrepare(files);
    }

    /** Waits for the follower's Prepare, which lists the files that the follower will send. */
    private Behavior<Command> awaitingPrepare(List<StreamableFile> files) {
        return state().onMessage(
                        Prepare.class, lifecycle.fromPeer(incoming -> session.stream(files, incoming.summaries())))
                .onAnyMessage(message -> lifecycle.unexpected(message, "preparing", SessionCounters.ZERO))
                .build();
    }

    @Override
    public Behavior<Command> follow() {
        return initialized(false);
    }

    /** Waits for the second StreamInit and for the initiator's Prepare. */
    private Behavior<Command> initialized(boolean connected) {
        return state().onMessage(
                        StreamInit.class,
                        init -> !connected && !init.forOutgoing(),
                        lifecycle.fromPeer(init -> initialized(true)))
                .onMessage(Prepare.class, prepare -> connected, lifecycle.fromPeer(this::onPrepare))
                .onAnyMessage(message -> lifecycle.unexpected(message, "initialized", SessionCounters.ZERO))
                .build();
    }

    private Behavior<Command> onPrepare(Prepare prepare) {
        lifecycle.enter(SessionStep.Type.PREPARING);
        if (prepare.requests().isEmpty()) {
            return session.stream(List.of(), prepare.summaries());
        }
        var unowned = setup.unowned(prepare.requests());
        if (!unowned.isEmpty()) {
            return lifecycle.rejectUnowned("a stream request", unowned, SessionCounters.ZERO);
        }
        session.select(prepare.requests());
        return preparing(prepare.summaries());
    }

    /** Waits for the store to select the requested files, then replies with Prepare. */
    private Behavior<Command> preparing(List<Summary> incoming) {
        return state().onMessage(FilesSelected.class, chosen -> {
                    setup.wire().send(new Prepare(setup.id(), List.of(), OpenTasks.summaries(chosen.files())));
                    return session.stream(chosen.files(), incoming);
                })
                .onAnyMessage(message -> lifecycle.unexpected(message, "preparing", SessionCounters.ZERO))
                .build();
    }

    private BehaviorBuilder<Command> state() {
        return lifecycle.withCommonHandlers(Behaviors.receive(Command.class), SessionCounters.ZERO);
    }
}
