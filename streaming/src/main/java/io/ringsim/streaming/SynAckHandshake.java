package io.ringsim.streaming;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.PrepareAck;
import io.ringsim.streaming.StreamMessage.PrepareSyn;
import io.ringsim.streaming.StreamMessage.PrepareSynAck;
import io.ringsim.streaming.StreamMessage.StreamInit;
import io.ringsim.streaming.StreamMessage.Summary;
import io.ringsim.streaming.StreamSession.Command;
import io.ringsim.streaming.StreamSession.FilesSelected;
import java.util.List;

/**
 * The handshake of Cassandra 4.1, over one control connection. The initiator sends PrepareSyn with its requests and
 * file summaries, and always waits for PrepareSynAck with the follower's summaries. The initiator sends PrepareAck only
 * if the follower has files to send. The follower sends no file before PrepareAck, but can receive without it.
 */
record SynAckHandshake(StreamSession.Setup setup, SessionLifecycle lifecycle, Session session) implements Handshake {
    @Override
    public Behavior<Command> initiate(List<KeyspaceRanges> requests, List<StreamableFile> files) {
        setup.wire().send(new StreamInit(setup.id(), setup.operation(), true));
        lifecycle.enter(SessionStep.Type.PREPARING);
        setup.wire().send(new PrepareSyn(setup.id(), requests, OpenTasks.summaries(files)));
        return awaitingSynAck(files);
    }

    /** Waits for PrepareSynAck, which lists the files that the follower will send. */
    private Behavior<Command> awaitingSynAck(List<StreamableFile> files) {
        return state().onMessage(PrepareSynAck.class, lifecycle.fromPeer(incoming -> {
                    if (!incoming.summaries().isEmpty()) {
                        setup.wire().send(new PrepareAck(setup.id()));
                    }
                    return session.stream(files, incoming.summaries());
                }))
                .onAnyMessage(message -> lifecycle.unexpected(message, "preparing", SessionCounters.ZERO))
                .build();
    }

    /** Waits for the initiator's PrepareSyn. */
    @Override
    public Behavior<Command> follow() {
        return state().onMessage(PrepareSyn.class, lifecycle.fromPeer(this::onSyn))
                .onAnyMessage(message -> lifecycle.unexpected(message, "initialized", SessionCounters.ZERO))
                .build();
    }

    private Behavior<Command> onSyn(PrepareSyn syn) {
        lifecycle.enter(SessionStep.Type.PREPARING);
        if (syn.requests().isEmpty()) {
            return sendSynAck(List.of(), syn.summaries());
        }
        var unowned = setup.unowned(syn.requests());
        if (!unowned.isEmpty()) {
            return lifecycle.rejectUnowned("a stream request", unowned, SessionCounters.ZERO);
        }
        session.select(syn.requests());
        return preparing(syn.summaries());
    }

    /** Waits for the store to select the requested files, then replies with PrepareSynAck. */
    private Behavior<Command> preparing(List<Summary> incoming) {
        return state().onMessage(FilesSelected.class, chosen -> sendSynAck(chosen.files(), incoming))
                .onAnyMessage(message -> lifecycle.unexpected(message, "preparing", SessionCounters.ZERO))
                .build();
    }

    private Behavior<Command> sendSynAck(List<StreamableFile> files, List<Summary> incoming) {
        setup.wire().send(new PrepareSynAck(setup.id(), OpenTasks.summaries(files)));
        return files.isEmpty() ? session.stream(files, incoming) : prepared(files, incoming);
    }

    /** Waits for PrepareAck, which allows the follower to send its files. */
    private Behavior<Command> prepared(List<StreamableFile> files, List<Summary> incoming) {
        return state().onMessage(PrepareAck.class, lifecycle.fromPeer(ack -> session.stream(files, incoming)))
                .onAnyMessage(message -> lifecycle.unexpected(message, "preparing", SessionCounters.ZERO))
                .build();
    }

    private BehaviorBuilder<Command> state() {
        return lifecycle.withCommonHandlers(Behaviors.receive(Command.class), SessionCounters.ZERO);
    }
}
