package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import io.ringsim.data.TableId;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.PersistentMap;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Summary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The unfinished tasks of one end of a session. Immutable. */
record OpenTasks(
        PersistentMap<TableId, ActorRef<TransferTask.Command>> sending,
        PersistentMap<TableId, ActorRef<ReceiveTask.Command>> receiving) {
    static final OpenTasks NONE =
            new OpenTasks(PersistentMap.empty(TableId::compareTo), PersistentMap.empty(TableId::compareTo));

    static SortedMap<TableId, List<StreamableFile>> byTable(List<StreamableFile> files) {
        var tables = new TreeMap<TableId, List<StreamableFile>>();
        for (var file : files) {
            tables.computeIfAbsent(file.table(), any -> new ArrayList<>()).add(file);
        }
        return tables;
    }

    static List<Summary> summaries(List<StreamableFile> files) {
        return summaries(files, Collections.emptySortedMap());
    }

    /** Returns a summary for each table that has files or incomplete ranges. */
    static List<Summary> summaries(List<StreamableFile> files, SortedMap<TableId, List<TokenRange>> incomplete) {
        var tables = byTable(files);
        incomplete.keySet().forEach(table -> tables.putIfAbsent(table, List.of()));
        var summaries = new ArrayList<Summary>();
        for (var table : tables.entrySet()) {
            int components = table.getValue().stream()
                    .mapToInt(StreamableFile::components)
                    .sum();
            long bytes =
                    table.getValue().stream().mapToLong(StreamableFile::bytes).sum();
            long stored =
                    table.getValue().stream().mapToLong(StreamableFile::stored).sum();
            summaries.add(new Summary(
                    table.getKey(),
                    components,
                    bytes,
                    stored,
                    incomplete.getOrDefault(table.getKey(), List.of()),
                    FileIdentity.sum(table.getValue()),
                    /* reused= */ List.of(),
                    /* isCommitted= */ false));
        }
        return summaries;
    }

    boolean isDone() {
        return sending.isEmpty() && receiving.isEmpty();
    }

    boolean isSending(TableId table) {
        return sending.find(table).isPresent();
    }

    boolean isReceiving(TableId table) {
        return receiving.find(table).isPresent();
    }

    /** Sends a command to the table's transfer task, unless that task has finished. */
    void tellSender(TableId table, TransferTask.Command command) {
        sending.find(table).ifPresent(task -> task.tell(command));
    }

    /** Sends a command to the table's receive task, unless that task has finished. */
    void tellReceiver(TableId table, ReceiveTask.Command command) {
        receiving.find(table).ifPresent(task -> task.tell(command));
    }

    OpenTasks withSender(TableId table, ActorRef<TransferTask.Command> task) {
        return new OpenTasks(sending.with(table, task), receiving);
    }

    OpenTasks withReceiver(TableId table, ActorRef<ReceiveTask.Command> task) {
        return new OpenTasks(sending, receiving.with(table, task));
    }

    /** Removes the table's transfer task, after all its files are durable on the peer. */
    OpenTasks withoutSender(TableId table) {
        return new OpenTasks(sending.without(table), receiving);
    }

    /** Removes the table's receive task, after all its files are visible locally. */
    OpenTasks withoutReceiver(TableId table) {
        return new OpenTasks(sending, receiving.without(table));
    }
}
