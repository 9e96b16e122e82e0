package io.ringsim.storage.dump;

import com.fasterxml.jackson.core.JsonGenerator;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Position;
import io.ringsim.data.RangeTombstoneMarker;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.Unfiltered;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.IndexEntry;
import io.ringsim.storage.sstable.PartitionHeader;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Prints SSTables as JSON in the format of Cassandra's {@code sstabledump}. {@link DumpTypes} formats the keys,
 * names and values. An instance prints one SSTable, and all instances of a dump write to the same JSON generator.
 */
public final class SSTableDump {
    /** The output formats of a dump. */
    public enum Layout {
        /** One JSON array of partitions. */
        ARRAY,
        /** One JSON partition per line, like {@code sstabledump -l}. */
        LINES,
        /** One JSON array of partition keys, like {@code sstabledump -e}. */
        KEYS,
        /** One row per line, not in JSON, like {@code sstabledump -d}. */
        ROWS
    }

    /**
     * The options of a dump.
     *
     * @param rawTimes whether timestamps are printed as numbers, like {@code sstabledump -t}
     * @param nowSeconds the current time in seconds since the epoch, which decides whether a TTL has expired
     * @param keys the partition keys to dump, in their printed form; empty for all partitions
     */
    public record Options(Layout layout, boolean rawTimes, long nowSeconds, List<String> keys) {
        public Options {
            keys = List.copyOf(keys);
        }
    }

    /** An SSTable and the types of its table. */
    public record Source(SSTableReader sstable, DumpTypes types) {

        /**
         * Parses a key in the form that the dump prints.
         *
         * @throws IllegalArgumentException if the text is not a key for the table and the SSTable's partitioner
         */
        public Key parseKey(String text) {
            return Key.of(sstable.partitioner(), types.parseKey(text));
        }
    }

    private final Options options;
    private final Writer out;
    private final boolean printsSSTableNames;
    private final DumpLayout jsonLayout;
    private final JsonGenerator json;
    private final Source source;
    private final SSTableReader sstable;
    private final DumpTypes types;
    /** The offset, in the uncompressed data, of the next item to print. It advances as the items are printed. */
    private long position;

    private SSTableDump(
            Source source,
            boolean printsSSTableNames,
            Options options,
            Writer out,
            DumpLayout jsonLayout,
            JsonGenerator json) {
        this.source = source;
        this.sstable = source.sstable();
        this.types = source.types();
        this.printsSSTableNames = printsSSTableNames;
        this.options = options;
        this.out = out;
        this.jsonLayout = jsonLayout;
        this.json = json;
    }

    /**
     * Prints the SSTables in order. If there are several, each partition names its SSTable.
     *
     * @param sources the SSTables; must not be empty
     * @throws IllegalArgumentException if a key in the options is not valid for the table's partitioner
     */
    public static void print(List<Source> sources, Options options, Writer out) throws IOException {
        Objects.checkIndex(0, sources.size()); // Fails before any output if there is no source.
        boolean printsSSTableNames = sources.size() > 1;
        var jsonLayout = new DumpLayout();
        var json = jsonLayout.generator(out);
        boolean isArray = options.layout() == Layout.ARRAY || options.layout() == Layout.KEYS;
        try {
            if (isArray) {
                json.writeStartArray();
            }
            for (var source : sources) {
                new SSTableDump(source, printsSSTableNames, options, out, jsonLayout, json).printPartitions();
            }
            if (isArray) {
                json.writeEndArray();
                json.writeRaw('\n');
            }
        } finally {
            // Flush after a failure too, so that the output includes the data that precedes a corrupt chunk.
            json.flush();
        }
    }

    /** Prints the partitions whose keys the options list, or all partitions if they list none. */
    private void printPartitions() throws IOException {
        if (options.keys().isEmpty()) {
            var scanner = sstable.scan(List.of());
            while (scanner.hasNext()) {
                printPartition(scanner.position(), scanner.next());
            }
        } else {
            for (var key : options.keys()) {
                printPartitionIfPresent(source.parseKey(key));
            }
        }
    }

    private void printPartitionIfPresent(Key key) throws IOException {
        var entry = sstable.mayContain(key) ? sstable.locate(key) : Optional.<IndexEntry>empty();
        if (entry.isPresent()) {
            var partition = sstable.read(entry.get(), key, List.of(Slice.ALL), /* reversed= */ false);
            printPartition(entry.get().position(), partition);
        }
    }

    private void printPartition(long startPosition, UnfilteredRows partition) throws IOException {
        position = startPosition;
        switch (options.layout()) {
            case ARRAY -> writePartition(partition);
            case LINES -> {
                writePartition(partition);
                json.writeRaw('\n');
            }
            case KEYS -> writeKey(partition.key());
            case ROWS -> new RowLines(types, options.rawTimes(), out).print(partition, position);
        }
    }

    private void writeKey(Key key) throws IOException {
        writeFlatArray(
                types.key(key.bytes()).stream().map(DumpTypes.Printed::string).toList());
    }

    private void writeFlatArray(List<DumpTypes.Printed> values) throws IOException {
        json.writeStartArray();
        jsonLayout.flatten();
        for (var value : values) {
            writeValue(value);
        }
        json.writeEndArray();
    }

    private void startFlatObject(String name) throws IOException {
        json.writeObjectFieldStart(name);
        jsonLayout.flatten();
    }

    private void writeValue(DumpTypes.Printed value) throws IOException {
        if (value.isJson()) {
            json.writeRawValue(value.text());
        } else {
            json.writeString(value.text());
        }
    }

    private void writePartition(UnfilteredRows partition) throws IOException {
        json.writeStartObject();
        if (options.layout() == Layout.LINES) {
            jsonLayout.flatten();
        }
        json.writeStringField("table kind", "REGULAR");
        if (printsSSTableNames) {
            json.writeStringField("sstable", sstable.id().fileName(Component.DATA));
        }
        json.writeObjectFieldStart("partition");
        json.writeFieldName("key");
        writeKey(partition.key());
        json.writeNumberField("position", position);
        if (!partition.deletion().isLive()) {
            writeDeletion(partition.deletion());
        }
        json.writeEndObject();
        json.writeArrayFieldStart("rows");
        position += PartitionHeader.lengthBeforeStatic(partition.key().bytes(), partition.deletion());
        if (!partition.staticRow().isEmpty()) {
            writeRow(partition.staticRow(), /* isStatic= */ true);
        }
        while (partition.hasNext()) {
            writeItem(partition.next());
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void writeItem(Unfiltered item) throws IOException {
        if (item instanceof Row row) {
            writeRow(row, /* isStatic= */ false);
        } else if (item instanceof RangeTombstoneMarker marker) {
            writeMarker(marker);
        }
    }

    private void writeRow(Row row, boolean isStatic) throws IOException {
        json.writeStartObject();
        json.writeStringField("type", isStatic ? "static_block" : "row");
        json.writeNumberField("position", position);
        position += PartitionHeader.itemLength(row);
        if (!isStatic) {
            writeClustering(row.clustering());
        }
        var liveness = row.liveness();
        if (!liveness.isEmpty()) {
            startFlatObject("liveness_info");
            json.writeStringField("tstamp", formatMicros(liveness.timestamp()));
            if (liveness.isExpiring()) {
                writeExpiry(liveness.ttl(), liveness.localExpirationTime());
            }
            json.writeEndObject();
        }
        if (!row.deletion().isLive()) {
            writeDeletion(row.deletion());
        }
        json.writeArrayFieldStart("cells");
        for (var cell : row.cells()) {
            writeCell(cell, isStatic, row);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void writeClustering(Bytes clustering) throws IOException {
        var values = types.clustering(clustering);
        if (!values.isEmpty()) {
            json.writeFieldName("clustering");
            writeFlatArray(values);
        }
    }

    private void writeCell(Cell cell, boolean isStatic, Row row) throws IOException {
        json.writeStartObject();
        jsonLayout.flatten();
        json.writeStringField("name", types.column(cell, isStatic));
        if (types.isComplexDeletion(cell)) {
            writeDeletion(new Deletion(cell.timestamp(), cell.localDeletionTime()));
            json.writeEndObject();
            return;
        }
        if (cell.isElement()) {
            json.writeFieldName("path");
            writeFlatArray(List.of(DumpTypes.Printed.string(types.path(cell))));
        }
        if (cell.isTombstone()) {
            startFlatObject("deletion_info");
            json.writeStringField("local_delete_time", formatSeconds(cell.localDeletionTime()));
            json.writeEndObject();
        } else {
            json.writeFieldName("value");
            writeValue(types.value(cell));
        }
        boolean hasRowTimestamp =
                !row.liveness().isEmpty() && cell.timestamp() == row.liveness().timestamp();
        if (!hasRowTimestamp) {
            json.writeStringField("tstamp", formatMicros(cell.timestamp()));
        }
        boolean expiresWithRow = cell.ttl() == row.liveness().ttl()
                && cell.localDeletionTime() == row.liveness().localExpirationTime();
        if (cell.isExpiring() && !expiresWithRow) {
            writeExpiry(cell.ttl(), cell.localDeletionTime());
        }
        json.writeEndObject();
    }

    private void writeExpiry(int ttl, long expiresAt) throws IOException {
        json.writeNumberField("ttl", ttl);
        json.writeStringField("expires_at", formatSeconds(expiresAt));
        json.writeBooleanField("expired", expiresAt <= options.nowSeconds());
    }

    private void writeMarker(RangeTombstoneMarker marker) throws IOException {
        position += PartitionHeader.itemLength(marker);
        boolean isBoundary = marker.opens() && marker.closes();
        json.writeStartObject();
        json.writeStringField("type", isBoundary ? "range_tombstone_boundary" : "range_tombstone_bound");
        // A bound includes its clustering if it starts before the clustering, or ends after it.
        if (marker.opens()) {
            boolean isInclusive = marker.position().side() < 0;
            writeBound("start", marker.position(), marker.after(), isInclusive);
        }
        if (isBoundary || !marker.opens()) {
            boolean isInclusive = marker.position().side() > 0;
            writeBound("end", marker.position(), marker.before(), isInclusive);
        }
        json.writeEndObject();
    }

    private void writeBound(String name, Position bound, Deletion deletion, boolean inclusive) throws IOException {
        json.writeObjectFieldStart(name);
        json.writeStringField("type", inclusive ? "inclusive" : "exclusive");
        if (!bound.isEdge()) {
            writeClustering(bound.clustering());
        }
        writeDeletion(deletion);
        json.writeEndObject();
    }

    private void writeDeletion(Deletion deletion) throws IOException {
        startFlatObject("deletion_info");
        json.writeStringField("marked_deleted", formatMicros(deletion.markedForDeleteAt()));
        json.writeStringField("local_delete_time", formatSeconds(deletion.localDeletionTime()));
        json.writeEndObject();
    }

    private String formatMicros(long timestamp) {
        return ReadableText.formatMicros(timestamp, options.rawTimes());
    }

    private String formatSeconds(long time) {
        return ReadableText.formatSeconds(time, options.rawTimes());
    }
}
