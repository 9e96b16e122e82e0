package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.stream.BoundedSourceQueue;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.storage.StreamStore.Corrupt;
import io.ringsim.storage.StreamStore.Discard;
import io.ringsim.storage.StreamStore.IoFailed;
import io.ringsim.storage.StreamStore.Rewind;
import io.ringsim.storage.StreamStore.Rewound;
import io.ringsim.storage.StreamStore.Write;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Credit;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamSession.ContentFailed;
import org.jspecify.annotations.Nullable;

/**
 * The stream that writes received chunks to disk, one at a time. Grants the sender more credit as the disk takes chunks,
 * so the queued bytes never exceed the window.
 */
final class ChunkReceiver {
    /**
     * Credit is granted once half the window is consumed. This needs few messages and keeps the other half in flight.
     */
    private static final int CREDITS_PER_WINDOW = 2;

    /** An element of the stream: a chunk, or the demand of the disk for a step of the pacer. */
    sealed interface Element permits ReceivedChunk, Demand {}

    private record Demand(long bytes) implements Element {}

    private final SessionStreams streams;
    private final Pacer pacer;
    private final Pacer.Flow flow;
    private final BoundedSourceQueue<Element> chunks;

    // Used only by the session's actor.
    private @Nullable File currentFile;
    private long expectedOffset;

    // Used only by the stream.
    private final FileReception reception;
    private long uncreditedBytes;

    /** Starts the stream, and grants the first window. */
    ChunkReceiver(SessionStreams streams, Pacer pacer) {
        this.streams = streams;
        this.reception = new FileReception(streams.wire.peer(), streams.limits, streams::tell);
        this.pacer = pacer;
        this.flow = new Pacer.Flow(streams.id, streams.wire.peer(), streams.wire.self());
        this.chunks = streams.run(SessionStreams.<Element>queue()
                .map(this::maybeGrantCredit)
                .collectType(ReceivedChunk.class)
                .via(new AskStage<>(this::write, this::onStoreReply))
                .via(new AskStage<>(this::rewindIfCorrupt, this::onStoreReply))
                .to(streams.endSink(() -> pacer.onReceiverStopped(flow))));
        pacer.onReceiverStarted(flow, bytes -> chunks.offer(new Demand(bytes)));
        streams.wire.send(
                new Credit(streams.id, streams.limits.settings().chunks().windowBytes()));
    }

    void onFile(File file) {
        if (currentFile != null) {
            reportGap("file " + file.sequence() + " of " + file.table() + " started before the previous file ended");
            return;
        }
        currentFile = file;
        expectedOffset = file.offset();
    }

    void onChunk(Chunk chunk) {
        var file = currentFile;
        if (file == null || !isNextChunkOf(file, chunk)) {
            reportGap("chunk at offset " + chunk.offset() + " of file " + chunk.sequence() + " of " + chunk.table()
                    + " is out of sequence");
            return;
        }
        var arrival = new ReceivedChunk(file, chunk);
        expectedOffset = arrival.end();
        currentFile = arrival.isLast() ? null : file;
        chunks.offer(arrival);
    }

    private boolean isNextChunkOf(File file, Chunk chunk) {
        boolean isSameFile = chunk.table().equals(file.table()) && chunk.sequence() == file.sequence();
        boolean fitsInFile = chunk.length() <= file.header().bytes() - expectedOffset;
        return isSameFile && chunk.offset() == expectedOffset && fitsInFile;
    }

    /** Reports a gap in the content. Neither end can tell which of them, or which link, has lost the message. */
    private void reportGap(String description) {
        var reason = "a message from " + streams.wire.peer() + " was lost: " + description;
        streams.tell(new ContentFailed(FailureCause.CONNECTION, reason));
    }

    /**
     * Grants credit for a step of the pacer, or for ordinary chunks once they add up to half the window. Runs when the
     * stream pulls an element, which happens only after the disk has taken the previous chunk.
     */
    private Element maybeGrantCredit(Element element) {
        if (element instanceof Demand step) {
            streams.wire.send(new Credit(streams.id, step.bytes(), /* isPaced= */ true));
        } else if (element instanceof ReceivedChunk arrival && !arrival.chunk().isPaced()) {
            uncreditedBytes += arrival.chunk().length();
            if (uncreditedBytes >= streams.limits.settings().chunks().windowBytes() / CREDITS_PER_WINDOW) {
                streams.wire.send(new Credit(streams.id, uncreditedBytes));
                uncreditedBytes = 0;
            }
        }
        return element;
    }

    /** Asks the store to write a chunk. Returns false, and writes nothing, once the file is known to be corrupt. */
    private boolean write(ReceivedChunk arrival, ActorRef<Object> replyTo) {
        var file = arrival.file();
        var chunk = arrival.chunk();
        if (chunk.offset() == file.offset() && reception.recordStart(file)) {
            streams.store.tell(new Discard(streams.receiveId(file), file.sequence()));
        }
        if (chunk.corrupt()) {
            reception.markCorrupt("checksum mismatch");
        }
        if (!reception.isIntact()) {
            return false;
        }
        streams.store.tell(new Write(
                streams.receiveId(file),
                file.sequence(),
                chunk.offset(),
                chunk.length(),
                chunk.content(),
                file.header().isEntire(),
                chunk.isPaced(),
                replyTo));
        return true;
    }

    /** Reports the progress, and drops the corrupt part of a file that has ended. Returns whether the store will reply. */
    private boolean rewindIfCorrupt(ReceivedChunk arrival, ActorRef<Object> replyTo) {
        var file = arrival.file();
        boolean hasCorruptFileEnded =
                reception.recordConsumed(file, arrival.end(), arrival.chunk().isPaced() || pacer.watchesProgress(flow));
        if (!hasCorruptFileEnded) {
            return false;
        }
        if (streams.limits.settings().keepsValidBytes()) {
            streams.store.tell(new Rewind(streams.receiveId(file), file.sequence(), replyTo));
            return true;
        }
        streams.store.tell(new Discard(streams.receiveId(file), file.sequence()));
        reception.reportDiscarded(file, /* validBytes= */ 0);
        return false;
    }

    private ReceivedChunk onStoreReply(ReceivedChunk arrival, Object outcome) {
        if (outcome instanceof Corrupt corrupt) {
            reception.markCorrupt(corrupt.reason());
        } else if (outcome instanceof Rewound rewound) {
            reception.reportDiscarded(arrival.file(), rewound.offset());
        } else if (outcome instanceof IoFailed failure) {
            throw new SessionStreams.Failure(ContentFailed.cannot("write", failure));
        }
        return arrival;
    }
}
