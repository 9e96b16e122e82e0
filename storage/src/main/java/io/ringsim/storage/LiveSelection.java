package io.ringsim.storage;

import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.table.FlushReason;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.Selection;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Serves one {@link StreamStore.Select} from the live tables: flushes them, and opens the requested parts of their SSTables.
 *
 * @param incomplete the {@linkplain StreamStore.Selected#incomplete incomplete ranges}, once the files are open
 */
record LiveSelection(
        StreamStore.Select select, StorageEngine engine, Io io, SortedMap<TableId, List<TokenRange>> incomplete) {
    private record TableRanges(TableStore table, List<TokenRange> ranges) {}

    LiveSelection(StreamStore.Select select, StorageEngine engine, Io io) {
        this(select, engine, io, new TreeMap<>());
    }

    /**
     * Flushes the requested keyspaces, then flushes the Paxos state if it is streamed, and then opens the files.
     *
     * @param then receives the selected files, and must release the references to their SSTables
     */
    void start(Io.Outcome<List<OutgoingFiles.Outgoing>> then) {
        var tablesAtStart = new HashSet<>(engine.tables().all());
        var logEndAtStart = engine.log().appendedPosition();
        Consumer<Long> openFiles =
                flushedBytes -> io.run(Io.TaskQueue.READ, () -> openFiles(tablesAtStart, logEndAtStart), then);
        Consumer<Long> flushPaxos = flushedBytes -> paxosTable()
                .ifPresentOrElse(
                        table -> table.flush(FlushReason.STREAMING, Io.Outcome.of(openFiles, then::failed)),
                        () -> openFiles.accept(flushedBytes));

        var keyspaces = select.requests().stream().map(KeyspaceRanges::keyspace).toList();
        engine.tables()
                .flush(keyspaces, select::includes, FlushReason.STREAMING, Io.Outcome.of(flushPaxos, then::failed));
    }

    /** Returns the table of Paxos state, if it exists and is streamed with the ranges. */
    private Optional<TableStore> paxosTable() {
        boolean isStreamed = engine.protectsPaxosState() && select.hasPaxosState();
        return isStreamed ? engine.tables().find(LocalStore.PAXOS.id()) : Optional.empty();
    }

    /** Opens the files of the flushed tables, and asserts that they have all writes from before the request. */
    private List<OutgoingFiles.Outgoing> openFiles(Set<TableStore> tablesAtStart, CommitLogPosition logEndAtStart)
            throws IOException {
        var requests = requestedTables();
        var files = new ArrayList<OutgoingFiles.Outgoing>();
        var openParts = new ArrayList<Selection.Part>();
        requests.forEach(this::addIncomplete); // a repair may fill the ranges after their files are selected
        try {
            for (var request : requests) {
                var table = request.table();
                boolean isFlushed = !tablesAtStart.contains(table) || !logEndAtStart.isAfter(table.unflushedFrom());
                Assertion.SELECTION_HAS_EARLIER_WRITES.require(
                        isFlushed, "writes before %s are unflushed", logEndAtStart);

                List<Selection.Part> parts =
                        table.availability().runUnlessDropped(() -> selectParts(request), List.of());
                openParts.addAll(parts);
                for (var part : parts) {
                    files.add(table.availability().runGuarded(() -> OutgoingFiles.Outgoing.of(table, part, engine)));
                }
            }
            requests.forEach(this::addIncomplete); // a salvage may have ended meanwhile
            return files;
        } catch (IOException | AssertionFailedException failure) {
            openParts.forEach(part -> part.sstable().release());
            throw failure;
        }
    }

    private List<Selection.Part> selectParts(TableRanges request) throws IOException {
        var table = request.table();
        if (select.repairPeer().isPresent()) {
            return table.selectForRepair(request.ranges()).parts();
        }
        return (mayBeIncomplete(table) ? table.selectReadable(request.ranges()) : table.select(request.ranges()))
                .parts();
    }

    /** The Paxos state is incomplete only until its salvage has passed the loss on to the other tables. */
    private boolean mayBeIncomplete(TableStore table) {
        return select.repairPeer().isEmpty()
                && !LocalStore.isSystemTable(table.table().id());
    }

    private void addIncomplete(TableRanges request) {
        var ranges = request.table().availability().incompleteIn(request.ranges());
        if (!ranges.isEmpty() && mayBeIncomplete(request.table())) {
            incomplete.merge(
                    request.table().table().id(),
                    ranges,
                    (earlier, later) -> TokenRange.normalise(
                            Stream.concat(earlier.stream(), later.stream()).toList()));
        }
    }

    /** Returns the tables to stream, each with its ranges. */
    private List<TableRanges> requestedTables() {
        var tables = new ArrayList<TableRanges>();
        var allRanges = new ArrayList<TokenRange>();
        for (var request : select.requests()) {
            allRanges.addAll(request.ranges());
            for (var table : engine.tables().inKeyspace(request.keyspace())) {
                tables.add(new TableRanges(table, request.ranges()));
            }
        }
        paxosTable()
                .ifPresent(table ->
                        tables.add(new TableRanges(table, Coverage.of(allRanges).ranges())));

        tables.removeIf(request -> !select.includes(request.table().table().id()));
        return tables;
    }
}
