package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import io.ringsim.data.TableId;
import io.ringsim.probe.Probe;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.StreamStore.Release;
import io.ringsim.storage.StreamableFile;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sends the files of one table in order, and resends a file if the peer asks for a retry. Holds a reference to each
 * SSTable until the peer acknowledges its file as durable, and ends after the last acknowledgement.
 *
 * <p>The task only queues files. The session owns the stream that reads and sends them, a {@link ChunkSender} or a
 * {@link DataChannelSender}, because all tables share one credit window or data channel.
 */
final class TransferTask {
    sealed interface Command permits Begin, Acknowledge, SendAgain {}

    /** Starts sending the files, which follow the reused ones in the order of their sequence numbers. */
    record Begin(List<StreamableFile> files) implements Command {}

    /** Signals that the peer has acknowledged a file as durable. */
    record Acknowledge(int sequence) implements Command {}

    record SendAgain(int sequence, long offset) implements Command {}

    private final TableId table;
    private final List<ReusedFile> reused;
    private final boolean oneByOne;
    private final FileQueue queue;
    private final ActorRef<LocalStore.Command> store;
    private final String selectionId;
    private final ActorRef<? super StreamSession.Command> session;

    private TransferTask(
            TableId table,
            List<ReusedFile> reused,
            boolean oneByOne,
            FileQueue queue,
            ActorRef<LocalStore.Command> store,
            String selectionId,
            ActorRef<? super StreamSession.Command> session) {
        this.table = table;
        this.reused = reused;
        this.oneByOne = oneByOne;
        this.queue = queue;
        this.store = store;
        this.selectionId = selectionId;
        this.session = session;
    }

    /**
     * Creates the task, which starts sending when it receives Begin.
     *
     * @param reused the files with the first sequence numbers, of which only the part that the peer lacks is sent
     * @param oneByOne whether to send each file only after the previous file is acknowledged
     * @param selectionId the id under which the store holds references to the SSTables
     */
    static Behavior<Command> create(
            TableId table,
            List<ReusedFile> reused,
            boolean oneByOne,
            FileQueue queue,
            ActorRef<LocalStore.Command> store,
            String selectionId,
            ActorRef<? super StreamSession.Command> session) {
        var task = new TransferTask(table, reused, oneByOne, queue, store, selectionId, session);
        return Behaviors.withStash(Math.max(1, reused.size()), task::waiting);
    }

    /** Waits for Begin, then starts sending. The peer may already respond once to each reused file. */
    private Behavior<Command> waiting(StashBuffer<Command> early) {
        return Behaviors.receive(Command.class)
                .onMessage(Begin.class, begin -> early.unstashAll(onBegin(begin)))
                .onMessage(Command.class, _ -> early.size() < reused.size(), response -> {
                    early.stash(response);
                    return Behaviors.same();
                })
                .onAnyMessage(_ -> reportViolation("responded to a file of " + table + " before it was sent"))
                .build();
    }

    private Behavior<Command> onBegin(Begin begin) {
        var files = new TreeMap<Integer, StreamableFile>();
        for (var file : reused) {
            if (!file.isWhole()) {
                queue.offer(files.size(), file.offset(), file.file());
            }
            files.put(files.size(), file.file());
        }
        begin.files().forEach(file -> files.put(files.size(), file));
        for (var file : files.tailMap(reused.size()).entrySet()) {
            send(file);
            if (oneByOne) {
                break;
            }
        }
        return sending(files);
    }

    private void send(Map.Entry<Integer, StreamableFile> file) {
        queue.offer(file.getKey(), /* offset= */ 0, file.getValue());
    }

    /** Waits until every file is acknowledged, then stops. */
    private Behavior<Command> sending(NavigableMap<Integer, StreamableFile> unacknowledged) {
        return Behaviors.receive(Command.class)
                .onMessage(Acknowledge.class, received -> onAcknowledge(received.sequence(), unacknowledged))
                .onMessage(SendAgain.class, retry -> onSendAgain(retry, unacknowledged))
                .onAnyMessage(begin -> Behaviors.same())
                .build();
    }

    private Behavior<Command> onAcknowledge(int sequence, NavigableMap<Integer, StreamableFile> unacknowledged) {
        var file = unacknowledged.get(sequence);
        if (file == null) {
            return reportViolation("acknowledged file " + sequence + " of " + table + ", which is not in flight");
        }
        store.tell(new Release(selectionId, table, file.sstable()));
        session.tell(new StreamSession.FileSent(table, sequence));
        unacknowledged.remove(sequence);
        if (unacknowledged.isEmpty()) {
            session.tell(new StreamSession.TableSent(table));
            return Behaviors.stopped();
        }
        if (oneByOne) {
            send(unacknowledged.firstEntry());
        }
        return Behaviors.same();
    }

    private Behavior<Command> onSendAgain(SendAgain retry, SortedMap<Integer, StreamableFile> unacknowledged) {
        var file = unacknowledged.get(retry.sequence());
        if (file == null || !containsOffset(file, retry.offset())) {
            return reportViolation("requested a retry of file " + retry.sequence() + " of " + table + " from offset "
                    + retry.offset() + ", which is not in flight");
        }
        Probe.FILE_RETRIED.reach();
        Probe.FILE_RETRIED_FROM_OFFSET.reachIf(retry.offset() > 0);
        queue.offer(retry.sequence(), retry.offset(), file);
        return Behaviors.same();
    }

    private static boolean containsOffset(StreamableFile file, long offset) {
        return offset >= 0 && offset < file.bytes();
    }

    private Behavior<Command> reportViolation(String description) {
        session.tell(new StreamSession.ProtocolViolated(description));
        return Behaviors.same();
    }
}
