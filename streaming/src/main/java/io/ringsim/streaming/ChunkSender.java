package io.ringsim.streaming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.actor.typed.ActorRef;
import akka.stream.BoundedSourceQueue;
import io.ringsim.storage.StreamStore.ChunkRead;
import io.ringsim.storage.StreamStore.IoFailed;
import io.ringsim.storage.StreamStore.Read;
import io.ringsim.streaming.Piece.Outgoing;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Credit;
import io.ringsim.streaming.StreamSession.ContentFailed;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The stream that reads files from disk, and sends them as chunk messages as far as the receiver's credit allows.
 *
 * <p>A {@link Piece} of a file is either an ordinary chunk, or a <em>step</em> of the {@link Pacer}: one chunk that
 * stands for a long part of the transfer. A step waits for the throttles and for credit before it is read, and an
 * ordinary chunk waits after it is read.
 */
final class ChunkSender {
    private final SessionStreams streams;
    private final Pacer pacer;
    private final ProgressMeter progress;
    private final Pacer.Flow flow;

    /** The credit for ordinary chunks. */
    private final SendWindow window;

    /** The credit for the steps of the pacer. */
    private final SendWindow stepWindow;

    private final AtomicLong streamBytes = new AtomicLong();
    private final BoundedSourceQueue<Piece> files;

    private volatile boolean hasHadCredit;

    /** Starts the stream. */
    ChunkSender(SessionStreams streams, Pacer pacer) {
        this.streams = streams;
        this.pacer = pacer;
        this.progress = new ProgressMeter(streams.limits);
        this.flow = new Pacer.Flow(streams.id, streams.wire.self(), streams.wire.peer());
        this.window = new SendWindow(streams.limits.clock(), this::onWaited);
        this.stepWindow = new SendWindow(streams.limits.clock(), this::onWaited);
        this.files = streams.run(SessionStreams.<Piece>queue()
                .via(new AskStage<>(this::maybeAwaitPermit, (piece, any) -> piece))
                .via(new AskStage<>(this::pace, (piece, step) -> (Piece) step, Piece::next))
                .via(new AskStage<>(this::read, ChunkSender::onRead))
                .mapAsync(1, this::awaitTurn)
                .map(this::send)
                .to(streams.endSink(this::onEnd)));
    }

    private void onEnd() {
        window.close();
        stepWindow.close();
        pacer.onSenderStopped(flow);
    }

    void offer(Outgoing file) {
        streamBytes.addAndGet(file.file().bytes());
        pacer.onFileQueued(flow, file.file());
        files.offer(Piece.first(file));
    }

    void onCredit(Credit credit) {
        SendWindow creditedWindow = credit.isPaced() ? stepWindow : window;
        creditedWindow.grant(credit.bytes());
        hasHadCredit = true;
    }

    /** Reports a wait for credit to the pacer. The wait for the first credit belongs to the handshake and is omitted. */
    private void onWaited(long nanos) {
        if (hasHadCredit && nanos > 0) {
            pacer.onCreditWait(flow, nanos);
        }
    }

    /** Returns false if the sender may start the file at once. */
    private boolean maybeAwaitPermit(Piece piece, ActorRef<Object> replyTo) {
        return pacer.maybeWaitForPermit(flow, () -> replyTo.tell(piece));
    }

    /** Returns a stage that completes with the piece once the throttles and the credit allow sending it. A step completes
     * at once, because it has already waited in {@link #pace}. */
    private CompletionStage<Piece> awaitTurn(Piece piece) {
        return piece.isPaced()
                ? completedFuture(piece)
                : streams.throttle(piece).thenCompose(window::take);
    }

    /** Lets the pacer and the credit choose the length of a step. Returns false if the piece stays an ordinary chunk. */
    private boolean pace(Piece piece, ActorRef<Object> replyTo) {
        var file = piece.file().file();
        var rest = new Pacer.Rest(
                flow,
                file,
                piece.offset(),
                piece.isFirst(),
                piece.file().chunkBytes(),
                streamBytes.get(),
                streams.limits.throttles().stalls(),
                now -> streams.limits.throttles().uses(file, streams.wire.toOtherDatacenter(), now));
        return pacer.pace(
                rest, length -> stepWindow.take(piece.withPacedLength(length)).thenAccept(replyTo::tell));
    }

    private boolean read(Piece piece, ActorRef<Object> replyTo) {
        var table = piece.file().table();
        var sstable = piece.file().file().sstable();
        streams.store.tell(new Read(
                streams.selectionId, table, sstable, piece.offset(), piece.length(), piece.isPaced(), replyTo));
        return true;
    }

    private static Piece onRead(Piece piece, Object outcome) {
        if (outcome instanceof ChunkRead read) {
            return piece.withContent(read.content(), read.corrupt());
        }
        throw new SessionStreams.Failure(ContentFailed.cannot("read", (IoFailed) outcome));
    }

    private Piece send(Piece piece) {
        var outgoing = piece.file();
        if (piece.isFirst()) {
            streams.wire.send(outgoing.announcement(streams.id));
        }
        streams.wire.send(new Chunk(
                streams.id,
                outgoing.table(),
                outgoing.sequence(),
                piece.offset(),
                piece.length(),
                piece.isPaced(),
                piece.corrupt(),
                piece.content()));
        if (progress.tryClaimReport(
                piece.end(), outgoing.file().bytes(), piece.isPaced() || pacer.watchesProgress(flow))) {
            streams.tell(piece.progress());
        }
        if (piece.end() == outgoing.file().bytes()) {
            pacer.onFileSent(flow, outgoing.file());
        }
        return piece;
    }
}
