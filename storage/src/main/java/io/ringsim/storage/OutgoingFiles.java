package io.ringsim.storage;

import io.ringsim.data.TableId;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.ContentSink;
import io.ringsim.storage.sstable.ContentSource;
import io.ringsim.storage.sstable.SSTableSection;
import io.ringsim.storage.table.Selection;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The SSTables and SSTable sections that outgoing streams are reading. Holds a reference to each SSTable until it is
 * released. Thread-safe.
 */
final class OutgoingFiles {
    /** An outgoing file: its description, the selected part of the SSTable, and its content. */
    record Outgoing(StreamableFile file, Selection.Part part, ContentSource source) {
        /**
         * Creates the outgoing file for a selected part of an SSTable.
         *
         * <p>Reads do not check the state of a live table, so this method suits the SSTables of a snapshot.
         * The engine's settings decide whether a fully selected SSTable is streamed component by component.
         */
        static Outgoing of(TableId table, Selection.Part part, StorageEngine engine) throws IOException {
            var sstable = part.sstable();
            boolean sendEntire = engine.streamsEntireSSTables() && part.whole();
            var source = sendEntire ? sstable.entireSource() : sstable.source(part.sections());
            var ranges = part.sections().stream().map(SSTableSection::range).toList();
            // The receiver of sections builds its own index, filter and summary.
            double growth = sendEntire
                    ? 1
                    : (double) sstable.onDiskBytes() / sstable.stats().dataFileSize();
            var file = StreamableFile.of(
                    table,
                    sstable.id().toString(),
                    sstable.describeContent(),
                    Coverage.of(ranges),
                    /* bytes= */ source.length(),
                    /* stored= */ Math.max(1, Math.round(source.length() * growth)),
                    sendEntire ? streamedCount(sstable.components()) : 1,
                    SizedData.NONE);
            return new Outgoing(file, part, source);
        }

        /**
         * Counts the files of an entire SSTable as Cassandra does, which never streams TOC.txt: see {@code
         * ComponentManifest#STREAM_COMPONENTS}, and {@code SSTable#getStreamingComponents} in 5.0. Where an SSTable has no
         * CompressionInfo.db, Cassandra's has CRC.db.
         */
        private static int streamedCount(Collection<Component> components) {
            var streamed = EnumSet.copyOf(components);
            streamed.remove(Component.TOC);
            streamed.add(Component.COMPRESSION_INFO);
            return streamed.size();
        }

        /** Creates the outgoing file for a live SSTable, whose corruption quarantines its table. */
        static Outgoing of(TableStore table, Selection.Part part, StorageEngine engine) throws IOException {
            var unguarded = of(table.table().id(), part, engine);
            return new Outgoing(
                    unguarded.file(),
                    part,
                    new GuardedSource(table, unguarded.source(), engine.streamsSurviveSchemaChanges()));
        }
    }

    /** The content of a live SSTable. Transfers fail once the table is quarantined, and continue after a truncation. */
    private static final class GuardedSource implements ContentSource {
        private final TableStore table;
        private final ContentSource content;

        /** Whether transfers also continue after the table has been dropped. */
        private final boolean survivesDrop;

        private volatile boolean hasStarted;

        GuardedSource(TableStore table, ContentSource content, boolean survivesDrop) {
            this.table = table;
            this.content = content;
            this.survivesDrop = survivesDrop;
        }

        @Override
        public long length() {
            return content.length();
        }

        @Override
        public void transfer(long offset, long count, ContentSink to) throws IOException {
            hasStarted = true;
            if (survivesDrop || table.availability().isTruncated()) {
                table.availability().checkNotQuarantined();
            } else {
                table.availability().check();
            }
            table.availability().runGuarded(() -> {
                content.transfer(offset, count, to);
                return true;
            });
        }
    }

    private record Name(TableId table, String sstable) {}

    /** The files of each selection. It has an SSTable once for each request that selects a part of it. */
    private final SortedMap<String, Map<Name, List<Outgoing>>> selections = new TreeMap<>();

    /** Registers the files of a selection, and takes ownership of their SSTable references. */
    synchronized List<StreamableFile> add(String selectionName, List<Outgoing> files) {
        for (var outgoing : files) {
            var name = new Name(outgoing.file().table(), outgoing.file().sstable());
            selections
                    .computeIfAbsent(selectionName, any -> new LinkedHashMap<>())
                    .computeIfAbsent(name, any -> new ArrayList<>())
                    .add(outgoing);
        }
        return files.stream().map(Outgoing::file).toList();
    }

    /** Returns the content of a selected file, or throws if the file has been released. */
    synchronized ContentSource source(String selectionName, TableId table, String sstable) throws IOException {
        var parts =
                selections.getOrDefault(selectionName, Collections.emptyMap()).get(new Name(table, sstable));
        if (parts == null) {
            throw new IOException(sstable + " of " + table + " is no longer selected for streaming");
        }
        return parts.get(0).source();
    }

    synchronized void release(String selectionName, TableId table, String sstable) {
        selections.computeIfPresent(selectionName, (selection, files) -> {
            files.computeIfPresent(new Name(table, sstable), (name, parts) -> {
                parts.remove(0).part().sstable().release();
                return parts.isEmpty() ? null : parts;
            });
            return files.isEmpty() ? null : files;
        });
    }

    private List<Outgoing> filesOf(String selectionName) {
        return selections.getOrDefault(selectionName, Collections.emptyMap()).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Verifies, in the background, the live SSTables of a selection whose transfer has begun. */
    synchronized void verifyStarted(String selectionName) {
        for (var outgoing : filesOf(selectionName)) {
            if (outgoing.source() instanceof GuardedSource live && live.hasStarted) {
                live.table.salvage().maybeVerify(outgoing.part().sstable().id());
            }
        }
    }

    synchronized void releaseAll(String selectionName) {
        var files = filesOf(selectionName);
        selections.remove(selectionName);
        files.forEach(outgoing -> outgoing.part().sstable().release());
    }

    synchronized int count() {
        return selections.keySet().stream()
                .mapToInt(name -> filesOf(name).size())
                .sum();
    }

    synchronized void close() {
        List.copyOf(selections.keySet()).forEach(this::releaseAll);
    }
}
