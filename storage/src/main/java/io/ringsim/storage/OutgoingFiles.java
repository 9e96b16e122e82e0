package io.ringsim.storage;

import io.ringsim.data.TableId;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.ContentSink;
import io.ringsim.storage.sstable.ContentSource;
import io.ringsim.storage.sstable.SSTableSection;
import io.ringsim.storage.table.Selection;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
         * <p>The engine's settings decide whether a fully selected SSTable is streamed component by component.
         */
        static Outgoing of(TableId table, Selection.Part part, StorageEngine engine) throws IOException {
            var sstable = part.sstable();
            boolean sendEntire = engine.streamsEntire() && part.whole();
            var source = sendEntire ? sstable.entireSource() : sstable.source(part.sections());
            var ranges = part.sections().stream().map(SSTableSection::range).toList();
            var file = new StreamableFile(
                    table,
                    sstable.id().toString(),
                    Coverage.of(ranges),
                    source.length(),
                    source.length(),
                    sendEntire ? sstable.components().size() : 1);
            return new Outgoing(file, part, source);
        }

        /** Creates the outgoing file for a live SSTable, whose corruption quarantines its table. */
        static Outgoing of(TableStore table, Selection.Part part, StorageEngine engine) throws IOException {
            var plain = of(table.table().id(), part, engine);
            return new Outgoing(
                    plain.file(), part, new GuardedSource(table, plain.source(), engine.streamsSurviveSchemaChanges()));
        }
    }

    /** A content source that fails once its table is quarantined. It survives a truncation, and optionally a drop. */
    private record GuardedSource(TableStore table, ContentSource content, boolean survivesDrop)
            implements ContentSource {
        @Override
        public long length() {
            return content.length();
        }

        @Override
        public void transfer(long offset, long count, ContentSink to) throws IOException {
            if (survivesDrop || table.availability().isTruncated()) {
                table.availability().checkNotQuarantined();
            } else {
                table.availability().check();
            }
            table.availability().guarded(() -> {
                content.transfer(offset, count, to);
                return true;
            });
        }
    }

    private final SortedMap<String, List<Outgoing>> selections = new TreeMap<>();

    /** Registers the files of a selection, and takes ownership of their SSTable references. */
    synchronized List<StreamableFile> add(String selection, List<Outgoing> files) {
        selections.computeIfAbsent(selection, any -> new ArrayList<>()).addAll(files);
        return files.stream().map(Outgoing::file).toList();
    }

    /** Returns the content of a selected file, or throws if the file has been released. */
    synchronized ContentSource source(String selection, TableId table, String sstable) throws IOException {
        for (var outgoing : selections.getOrDefault(selection, List.of())) {
            if (outgoing.file().table().equals(table)
                    && outgoing.file().sstable().equals(sstable)) {
                return outgoing.source();
            }
        }
        throw new IOException(sstable + " of " + table + " is no longer selected for streaming");
    }

    synchronized void release(String selection, TableId table, String sstable) {
        var held = selections.getOrDefault(selection, List.of());
        for (var outgoing : held) {
            if (outgoing.file().table().equals(table)
                    && outgoing.file().sstable().equals(sstable)) {
                held.remove(outgoing);
                outgoing.part().sstable().release();
                break;
            }
        }
        if (held.isEmpty()) {
            selections.remove(selection);
        }
    }

    synchronized void releaseAll(String selection) {
        var held = selections.remove(selection);
        if (held != null) {
            held.forEach(outgoing -> outgoing.part().sstable().release());
        }
    }

    synchronized int count() {
        return selections.values().stream().mapToInt(List::size).sum();
    }

    synchronized void close() {
        List.copyOf(selections.keySet()).forEach(this::releaseAll);
    }
}
