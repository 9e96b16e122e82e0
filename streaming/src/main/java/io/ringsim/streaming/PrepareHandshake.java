package io.ringsim.streaming;

import akka.actor.typed.Behavior;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.spi.SessionRecord.State;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Holdings;
import io.ringsim.streaming.StreamMessage.Kept;
import io.ringsim.streaming.StreamMessage.Prepare;
import io.ringsim.streaming.StreamMessage.StreamInit;
import io.ringsim.streaming.StreamMessage.Summary;
import io.ringsim.streaming.StreamSession.Command;
import io.ringsim.streaming.StreamSession.KeptListed;
import java.util.List;

/**
 * The handshake of Cassandra 2.1. The initiator opens two connections with a StreamInit on each, then sends Prepare
 * with its requests and file summaries. The follower replies with its own Prepare only if ranges were requested, so an
 * initiator without requests does not wait.
 *
 * <p>If the session reuses files, each receiver first lists what it has kept: the initiator in its Prepare, and the follower in
 * a Kept, which answers the second StreamInit.
 */
record PrepareHandshake(StreamSession.Setup setup, SessionLifecycle lifecycle, Session session, Resumption resumption)
        implements Handshake {
    @Override
    public Behavior<Command> initiate(List<KeyspaceRanges> requests, List<StreamableFile> files) {
        if (requests.isEmpty() || resumption.terms().isEmpty()) {
            return connect(requests, files, Holdings.NONE);
        }
        resumption.listKept(requests, /* tables= */ List.of());
        return lifecycle
                .unconnected("listing kept files")
                .onMessage(KeptListed.class, listed -> connect(requests, files, resumption.onListed(listed.kept())))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "listing kept files"))
                .build();
    }

    private Behavior<Command> connect(List<KeyspaceRanges> requests, List<StreamableFile> files, Holdings holdings) {
        lifecycle.recordProgress();
        setup.wire().send(new StreamInit(setup.id(), setup.operation(), /* forOutgoing= */ true));
        setup.wire().send(new StreamInit(setup.id(), setup.operation(), /* forOutgoing= */ false, resumption.terms()));
        lifecycle.enter(State.PREPARING);
        if (!awaitsKept()) {
            return prepare(requests, files, holdings);
        }
        return lifecycle
                .negotiating()
                .onMessage(Kept.class, lifecycle.fromPeer(kept -> {
                    resumption.onPeerHoldings(kept.holdings());
                    return prepare(requests, files, holdings);
                }))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "preparing"))
                .build();
    }

    private boolean awaitsKept() {
        return resumption.terms().filter(terms -> !terms.offers().isEmpty()).isPresent();
    }

    private Behavior<Command> prepare(List<KeyspaceRanges> requests, List<StreamableFile> files, Holdings holdings) {
        setup.wire().send(new Prepare(setup.id(), requests, summaries(files), holdings));
        return requests.isEmpty() ? session.stream(files, List.of()) : awaitingPrepare(files);
    }

    private List<Summary> summaries(List<StreamableFile> files) {
        return resumption.planOf(files).annotate(lifecycle.summaries(files));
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
                        lifecycle.fromPeer(this::onSecondInit))
                .onMessage(Prepare.class, prepare -> hasBothConnections, lifecycle.fromPeer(this::onPrepare))
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "initialized"))
                .build();
    }

    private Behavior<Command> onSecondInit(StreamInit init) {
        init.terms().ifPresent(terms -> resumption.accept(terms, terms.retries()));
        if (!awaitsKept()) {
            return initialized(/* hasBothConnections= */ true);
        }
        var terms = init.terms().orElseThrow();
        resumption.listKept(terms.offers(), terms.tables());
        return lifecycle
                .negotiating()
                .onMessage(KeptListed.class, listed -> {
                    setup.wire().send(new Kept(setup.id(), resumption.onListed(listed.kept())));
                    return initialized(/* hasBothConnections= */ true);
                })
                .onAnyMessage(message -> lifecycle.onUnexpected(message, "listing kept files"))
                .build();
    }

    private Behavior<Command> onPrepare(Prepare prepare) {
        resumption.onPeerHoldings(prepare.holdings());
        lifecycle.enter(State.PREPARING);
        if (prepare.requests().isEmpty()) {
            return session.stream(List.of(), prepare.summaries());
        }
        return selecting(prepare.requests(), "preparing", files -> {
            if (resumption.isOutdated()) {
                return lifecycle.rejectOutdated();
            }
            setup.wire().send(new Prepare(setup.id(), List.of(), summaries(files)));
            return session.stream(files, prepare.summaries());
        });
    }
}
