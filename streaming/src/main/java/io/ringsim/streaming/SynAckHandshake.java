package io.ringsim.streaming;

import akka.actor.typed.Behavior;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.spi.SessionRecord.State;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.PrepareAck;
import io.ringsim.streaming.StreamMessage.PrepareSyn;
import io.ringsim.streaming.StreamMessage.PrepareSynAck;
import io.ringsim.streaming.StreamMessage.StreamInit;
import io.ringsim.streaming.StreamMessage.Summary;
import io.ringsim.streaming.StreamSession.Command;
import java.util.List;

/**
 * The handshake of Cassandra 4.1, over one control connection. The initiator sends PrepareSyn with its requests and
 * file summaries, and always waits for PrepareSynAck with the follower's summaries. The initiator sends PrepareAck only
 * if the follower has files to send. The follower sends no file before PrepareAck, but can receive without it.
 */
record SynAckHandshake(StreamSession.Setup setup, SessionLifecycle lifecycle, Session session) implements Handshake {
    @Override
    public Behavior<Command> initiate(List<KeyspaceRanges> requests, List<StreamableFile> files) {
        setup.wire().send(new StreamInit(setup.id(), setup.operation(), /* forOutgoing= */ true));
        lifecycle.enter(State.PREPARING);
        setup.wire().send(new PrepareSyn(setup.id(), requests, OpenTasks.summaries(files)));
        return awaitingSynAck(files);
    }

    /** Waits for PrepareSynAck, which lists the files that the follower will send. */
    private Behavior<Command> awaitingSynAck(List<StreamableFile> files) {
        return lifecycle
                .negotiating()
                .onMessage(PrepareSynAck.class, lifecycle.fromPeer(synAck -> onSynAck(synAck, files)))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "preparing"))
                .build();
    }

    private Behavior<Command> onSynAck(PrepareSynAck synAck, List<StreamableFile> files) {
        if (synAck.summaries().stream().anyMatch(summary -> summary.files() > 0)) {
            setup.wire().send(new PrepareAck(setup.id()));
        }
        return session.stream(files, synAck.summaries());
    }

    /** Waits for the initiator's PrepareSyn. */
    @Override
    public Behavior<Command> follow() {
        return lifecycle
                .negotiating()
                .onMessage(PrepareSyn.class, lifecycle.fromPeer(this::onSyn))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "initialized"))
                .build();
    }

    private Behavior<Command> onSyn(PrepareSyn syn) {
        lifecycle.enter(State.PREPARING);
        if (syn.requests().isEmpty()) {
            return sendSynAck(List.of(), syn.summaries());
        }
        return selecting(syn.requests(), "preparing", files -> sendSynAck(files, syn.summaries()));
    }

    private Behavior<Command> sendSynAck(List<StreamableFile> files, List<Summary> incoming) {
        setup.wire().send(new PrepareSynAck(setup.id(), lifecycle.summaries(files)));
        return files.isEmpty() ? session.stream(files, incoming) : awaitingAck(files, incoming);
    }

    /** Waits for PrepareAck, which allows the follower to send its files. */
    private Behavior<Command> awaitingAck(List<StreamableFile> files, List<Summary> incoming) {
        return lifecycle
                .negotiating()
                .onMessage(PrepareAck.class, lifecycle.fromPeer(ack -> session.stream(files, incoming)))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "preparing"))
                .build();
    }
}
