package io.ringsim.streaming;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.StreamStore.Commit;
import io.ringsim.storage.StreamStore.CommitOutcome;
import io.ringsim.storage.StreamStore.Committed;
import io.ringsim.storage.StreamStore.Corrupt;
import io.ringsim.storage.StreamStore.IoFailed;
import io.ringsim.storage.StreamStore.Seal;
import io.ringsim.storage.StreamStore.SealOutcome;
import io.ringsim.storage.StreamStore.Sealed;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.FileHeader;
import io.ringsim.streaming.StreamMessage.Summary;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Receives the files of one table. Each file is made durable and then acknowledged. After the last file, all of them
 * become visible atomically and the task ends.
 *
 * <p>The task sees no content. The session owns the stream that writes it, a {@link ChunkReceiver} or a
 * {@link DataChannelReceiver}, because all tables share one credit window or data channel.
 */
final class ReceiveTask {
    sealed interface Command permits Arrived, Durable, Rejected, Visible, NotStored {}

    /** Signals that all content of a file has been written. */
    record Arrived(int sequence, FileHeader header) implements Command {}

    record Durable(int sequence) implements Command {}

    /** Signals that the store found a file corrupt when it sealed the file, and has discarded it. */
    record Rejected(int sequence, String reason) implements Command {}

    record Visible(int sstables) implements Command {}

    /** Signals that the store failed to sync a file or to make the files visible. */
    record NotStored(IoFailed failure) implements Command {}

    private final ReceiveId id;
    private final Summary summary;
    private final ActorRef<LocalStore.Command> store;
    private final ActorRef<? super StreamSession.Command> session;
    private final ActorRef<SealOutcome> sealAdapter;
    private final ActorRef<CommitOutcome> commitAdapter;
    private final SortedMap<Integer, StreamableFile> filesBySequence = new TreeMap<>();

    /** The sequence numbers of the whole kept files that are not verified yet. The store verifies the first. */
    private final Deque<Integer> unverified = new ArrayDeque<>();

    private ReceiveTask(
            ActorContext<Command> context,
            ReceiveId id,
            Summary summary,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super StreamSession.Command> session) {
        this.id = id;
        this.summary = summary;
        this.store = store;
        this.session = session;
        this.sealAdapter = context.messageAdapter(SealOutcome.class, ReceiveTask::fromSealOutcome);
        this.commitAdapter = context.messageAdapter(CommitOutcome.class, ReceiveTask::fromCommitOutcome);
    }

    private static Command fromCommitOutcome(CommitOutcome outcome) {
        return outcome instanceof Committed committed
                ? new Visible(committed.sstables())
                : new NotStored((IoFailed) outcome);
    }

    private static Command fromSealOutcome(SealOutcome outcome) {
        if (outcome instanceof Corrupt file) {
            return new Rejected(file.sequence(), file.reason());
        }
        return outcome instanceof Sealed file ? new Durable(file.sequence()) : new NotStored((IoFailed) outcome);
    }

    /**
     * Creates the task. The caller must already have sent Begin to the store.
     *
     * @param reused the kept files, which have the first sequence numbers
     */
    static Behavior<Command> create(
            ReceiveId id,
            Summary summary,
            List<ReusedFile> reused,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super StreamSession.Command> session) {
        return Behaviors.setup(context -> new ReceiveTask(context, id, summary, store, session).start(reused));
    }

    private Behavior<Command> start(List<ReusedFile> reused) {
        for (int sequence = 0; sequence < reused.size(); sequence++) {
            if (reused.get(sequence).isWhole()) {
                filesBySequence.put(sequence, reused.get(sequence).file());
                unverified.add(sequence);
            }
        }
        verifyNext();
        return receiving(summary.files());
    }

    /** Verifies one kept file at a time, which leaves the disk to the other files and to the node's reads. */
    private void verifyNext() {
        if (!unverified.isEmpty()) {
            seal(unverified.getFirst());
        }
    }

    /** Returns whether the store has answered for a kept file, and if so turns to the next. */
    private boolean endVerification(int sequence) {
        boolean isKept = !unverified.isEmpty() && unverified.getFirst() == sequence;
        if (isKept) {
            unverified.removeFirst();
            verifyNext();
        }
        return isKept;
    }

    private void seal(int sequence) {
        store.tell(new Seal(id, sequence, requireNonNull(filesBySequence.get(sequence)), sealAdapter));
    }

    /** Waits until the remaining number of files is durable, then commits all files. */
    private Behavior<Command> receiving(int remainingFiles) {
        if (remainingFiles <= 0) {
            store.tell(new Commit(id, summary.incomplete(), summary.selection(), commitAdapter));
            return committing();
        }
        return Behaviors.receive(Command.class)
                .onMessage(Arrived.class, this::onArrived)
                .onMessage(Durable.class, file -> onDurable(file.sequence(), remainingFiles))
                .onMessage(Rejected.class, this::onRejected)
                .onMessage(NotStored.class, this::onNotStored)
                .onAnyMessage(early -> Behaviors.unhandled())
                .build();
    }

    private Behavior<Command> onArrived(Arrived file) {
        if (filesBySequence.putIfAbsent(file.sequence(), file.header().toFile(id.table())) != null) {
            return rejectUnexpectedFile(file);
        }
        Probe.FILE_RECEIVED.reach();
        seal(file.sequence());
        return Behaviors.same();
    }

    private Behavior<Command> onDurable(int sequence, int remainingFiles) {
        var file = filesBySequence.get(sequence);
        if (file == null) {
            throw new IllegalStateException("file " + sequence + " of " + id + " is durable but never arrived");
        }
        endVerification(sequence);
        session.tell(new StreamSession.FileReceived(id.table(), sequence));
        return receiving(remainingFiles - file.components());
    }

    private Behavior<Command> onRejected(Rejected rejected) {
        int sequence = rejected.sequence();
        var file = requireNonNull(filesBySequence.remove(sequence));
        session.tell(
                endVerification(sequence)
                        ? new StreamSession.KeptFileDamaged(id.table(), sequence)
                        : FileReception.newCorruptionReport(
                                id.peer(),
                                id.table(),
                                sequence,
                                file.sstable(),
                                rejected.reason(),
                                /* validBytes= */ 0));
        return Behaviors.same();
    }

    /** Waits until the files are visible, then stops. */
    private Behavior<Command> committing() {
        return Behaviors.receive(Command.class)
                .onMessage(Visible.class, this::onVisible)
                .onMessage(Arrived.class, this::rejectUnexpectedFile)
                .onMessage(NotStored.class, this::onNotStored)
                .onAnyMessage(durable -> Behaviors.unhandled())
                .build();
    }

    private Behavior<Command> onVisible(Visible visible) {
        int received = filesBySequence.values().stream()
                .mapToInt(StreamableFile::sstableCount)
                .sum();
        Assertion.FILES_ARE_COMMITTED_ONCE.require(
                visible.sstables() <= received, "%s has more SSTables than files", id);
        Probe.FILES_ADDED.reach();
        session.tell(new StreamSession.TableReceived(id.table()));
        return Behaviors.stopped();
    }

    private Behavior<Command> onNotStored(NotStored notStored) {
        Probe.FILE_NOT_STORED.reach();
        session.tell(StreamSession.ContentFailed.cannot("store " + id.table(), notStored.failure()));
        return Behaviors.same();
    }

    private Behavior<Command> rejectUnexpectedFile(Arrived file) {
        session.tell(new StreamSession.ProtocolViolated(
                "sent duplicate or unannounced file " + file.sequence() + " of " + id.table()));
        return Behaviors.same();
    }
}
