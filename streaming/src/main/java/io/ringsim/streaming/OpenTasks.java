package io.ringsim.streaming;

import akka.actor.typed.ActorRef;
import io.ringsim.data.TableId;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.Summary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The unfinished tasks of one end of a session, and its counters so far. Immutable. */
record OpenTasks(
        SortedMap<TableId, ActorRef<TransferTask.Command>> sending,
        SortedMap<TableId, ActorRef<ReceiveTask.Command>> receiving,
        SessionCounters tally) {
    static final OpenTasks NONE =
            new OpenTasks(Collections.emptySortedMap(), Collections.emptySortedMap(), SessionCounters.ZERO);

    OpenTasks {
        sending = Collections.unmodifiableSortedMap(new TreeMap<>(sending));
        receiving = Collections.unmodifiableSortedMap(new TreeMap<>(receiving));
    }

    static SortedMap<TableId, List<StreamableFile>> byTable(List<StreamableFile> files) {
        var tables = new TreeMap<TableId, List<StreamableFile>>();
        files.forEach(file ->
                tables.computeIfAbsent(file.table(), any -> new ArrayList<>()).add(file));
        return tables;
    }

    static List<Summary> summaries(List<StreamableFile> files) {
        var summaries = new ArrayList<Summary>();
        byTable(files)
                .forEach((table, tableFiles) -> summaries.add(new Summary(
                        table,
                        tableFiles.stream().mapToInt(StreamableFile::components).sum(),
                        tableFiles.stream().mapToLong(StreamableFile::bytes).sum())));
        return summaries;
    }

    boolean isDone() {
        return sending.isEmpty() && receiving.isEmpty();
    }

    boolean isSending(TableId table) {
        return sending.containsKey(table);
    }

    boolean isReceiving(TableId table) {
        return receiving.containsKey(table);
    }

    /** Sends a command to the table's transfer task, unless that task has finished. */
    void tellSender(TableId table, TransferTask.Command command) {
        var task = sending.get(table);
        if (task != null) {
            task.tell(command);
        }
    }

    /** Sends a command to the table's receive task, unless that task has finished. */
    void tellReceiver(TableId table, ReceiveTask.Command command) {
        var task = receiving.get(table);
        if (task != null) {
            task.tell(command);
        }
    }

    OpenTasks sending(TableId table, ActorRef<TransferTask.Command> task) {
        var newSending = new TreeMap<>(sending);
        newSending.put(table, task);
        return new OpenTasks(newSending, receiving, tally);
    }

    OpenTasks receiving(TableId table, ActorRef<ReceiveTask.Command> task) {
        var newReceiving = new TreeMap<>(receiving);
        newReceiving.put(table, task);
        return new OpenTasks(sending, newReceiving, tally);
    }

    /** Removes the table's transfer task, after all its files are durable on the peer. */
    OpenTasks sent(TableId table) {
        var fewer = new TreeMap<>(sending);
        fewer.remove(table);
        return new OpenTasks(fewer, receiving, tally);
    }

    /** Removes the table's receive task, after all its files are visible locally. */
    OpenTasks received(TableId table) {
        var fewer = new TreeMap<>(receiving);
        fewer.remove(table);
        return new OpenTasks(sending, fewer, tally);
    }

    OpenTasks with(SessionCounters now) {
        return new OpenTasks(sending, receiving, now);
    }
}
