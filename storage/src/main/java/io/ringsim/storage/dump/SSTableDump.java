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
import java.util.Optional;

/**
 * Prints SSTables as JSON in the format of Cassandra's {@code sstabledump}. {@link DumpTypes} formats the keys,
 * names and values.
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
        public Key key(String text) {
            return Key.of(sstable.partitioner(), types.parseKey(text));
        }
    }

    private final Options options;
    private final Writer out;
    private final boolean named;
    private final DumpLayout jsonLayout = new DumpLayout();
    private final JsonGenerator json;
    private SSTableReader source;
    private DumpTypes types;
    /** The offset, in the uncompressed data, of the next item to print. */
    private long position;

    private SSTableDump(Source first, boolean named, Options options, Writer out) throws IOException {
        this.source = first.sstable();
        this.types = first.types();
        this.named = named;
        this.options = options;
        this.out = out;
        this.json = jsonLayout.generator(out);
    }

    /**
     * Prints the SSTables in order. If there are several, each partition names its SSTable.
     *
     * @param sources the SSTables; must not be empty
     * @throws IllegalArgumentException if a key in the options is not valid for the table's partitioner
     */
    public static void print(List<Source> sources, Options options, Writer out) throws IOException {
        var dump = new SSTableDump(sources.get(0), sources.size() > 1, options, out);
        boolean isArray = options.layout() == Layout.ARRAY || options.layout() == Layout.KEYS;
        try {
            if (isArray) {
                dump.json.writeStartArray();
            }
            for (var source : sources) {
                dump.printSource(source);
            }
            if (isArray) {
                dump.json.writeEndArray();
                dump.json.writeRaw('\n');
            }
        } finally {
            // Also prints what precedes a corrupt chunk.
            dump.json.flush();
        }
    }

    private void printSource(Source next) throws IOException {
        source = next.sstable();
        types = next.types();
        if (options.keys().isEmpty()) {
            var scanner = source.scan(List.of());
            while (scanner.hasNext()) {
                position = scanner.position();
                print(scanner.next());
            }
        } else {
            for (var key : options.keys()) {
                print(next.key(key));
            }
        }
    }

    private void print(Key key) throws IOException {
        var entry = source.mayContain(key) ? source.locate(key) : Optional.<IndexEntry>empty();
        if (entry.isPresent()) {
            position = entry.get().position();
            print(source.read(entry.get(), key, List.of(Slice.ALL), false));
        }
    }

    private void print(UnfilteredRows partition) throws IOException {
        switch (options.layout()) {
            case ARRAY -> json(partition);
            case LINES -> {
                json(partition);
                json.writeRaw('\n');
            }
            case KEYS -> key(partition.key());
            case ROWS -> new RowLines(types, options.rawTimes(), out).print(partition, position);
        }
    }

    private void key(Key key) throws IOException {
        flatArray(types.key(key.bytes()).stream().map(DumpTypes.Printed::string).toList());
    }

    private void flatArray(List<DumpTypes.Printed> values) throws IOException {
        json.writeStartArray();
        jsonLayout.flatten();
        for (var value : values) {
            value(value);
        }
        json.writeEndArray();
    }

    private void startFlatObject(String name) throws IOException {
        json.writeObjectFieldStart(name);
        jsonLayout.flatten();
    }

    private void value(DumpTypes.Printed value) throws IOException {
        if (value.isJson()) {
            json.writeRawValue(value.text());
        } else {
            json.writeString(value.text());
        }
    }

    private void json(UnfilteredRows partition) throws IOException {
        json.writeStartObject();
        if (options.layout() == Layout.LINES) {
            jsonLayout.flatten();
        }
        json.writeStringField("table kind", "REGULAR");
        if (named) {
            json.writeStringField("sstable", source.id().fileName(Component.DATA));
        }
        json.writeObjectFieldStart("partition");
        json.writeFieldName("key");
        key(partition.key());
        json.writeNumberField("position", position);
        if (!partition.deletion().isLive()) {
            deletion(partition.deletion());
        }
        json.writeEndObject();
        json.writeArrayFieldStart("rows");
        position += PartitionHeader.lengthBeforeStatic(partition.key().bytes(), partition.deletion());
        if (!partition.staticRow().isEmpty()) {
            row(partition.staticRow(), true);
        }
        while (partition.hasNext()) {
            item(partition.next());
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void item(Unfiltered item) throws IOException {
        if (item instanceof Row row) {
            row(row, false);
        } else if (item instanceof RangeTombstoneMarker marker) {
            marker(marker);
        }
    }

    private void row(Row row, boolean isStatic) throws IOException {
        json.writeStartObject();
        json.writeStringField("type", isStatic ? "static_block" : "row");
        json.writeNumberField("position", position);
        position += PartitionHeader.itemLength(row);
        if (!isStatic) {
            clustering(row.clustering());
        }
        var liveness = row.liveness();
        if (!liveness.isEmpty()) {
            startFlatObject("liveness_info");
            json.writeStringField("tstamp", micros(liveness.timestamp()));
            if (liveness.isExpiring()) {
                expiry(liveness.ttl(), liveness.localExpirationTime());
            }
            json.writeEndObject();
        }
        if (!row.deletion().isLive()) {
            deletion(row.deletion());
        }
        json.writeArrayFieldStart("cells");
        for (var cell : row.cells()) {
            cell(cell, isStatic, row);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void clustering(Bytes clustering) throws IOException {
        var values = types.clustering(clustering);
        if (!values.isEmpty()) {
            json.writeFieldName("clustering");
            flatArray(values);
        }
    }

    private void cell(Cell cell, boolean isStatic, Row row) throws IOException {
        json.writeStartObject();
        jsonLayout.flatten();
        json.writeStringField("name", types.column(cell, isStatic));
        if (types.isComplexDeletion(cell)) {
            deletion(new Deletion(cell.timestamp(), cell.localDeletionTime()));
            json.writeEndObject();
            return;
        }
        if (cell.isElement()) {
            json.writeFieldName("path");
            flatArray(List.of(DumpTypes.Printed.string(types.path(cell))));
        }
        if (cell.isTombstone()) {
            startFlatObject("deletion_info");
            json.writeStringField("local_delete_time", seconds(cell.localDeletionTime()));
            json.writeEndObject();
        } else {
            json.writeFieldName("value");
            value(types.value(cell));
        }
        if (row.liveness().isEmpty() || cell.timestamp() != row.liveness().timestamp()) {
            json.writeStringField("tstamp", micros(cell.timestamp()));
        }
        if (cell.isExpiring()
                && (cell.ttl() != row.liveness().ttl()
                        || cell.localDeletionTime() != row.liveness().localExpirationTime())) {
            expiry(cell.ttl(), cell.localDeletionTime());
        }
        json.writeEndObject();
    }

    private void expiry(int ttl, long at) throws IOException {
        json.writeNumberField("ttl", ttl);
        json.writeStringField("expires_at", seconds(at));
        json.writeBooleanField("expired", at <= options.nowSeconds());
    }

    private void marker(RangeTombstoneMarker marker) throws IOException {
        position += PartitionHeader.itemLength(marker);
        boolean isBoundary = marker.opens() && marker.closes();
        json.writeStartObject();
        json.writeStringField("type", isBoundary ? "range_tombstone_boundary" : "range_tombstone_bound");
        if (isBoundary) {
            end("start", marker.position(), marker.after(), marker.position().side() < 0);
            end("end", marker.position(), marker.before(), marker.position().side() > 0);
        } else if (marker.opens()) {
            end("start", marker.position(), marker.after(), marker.position().side() < 0);
        } else {
            end("end", marker.position(), marker.before(), marker.position().side() > 0);
        }
        json.writeEndObject();
    }

    private void end(String name, Position position, Deletion deletion, boolean inclusive) throws IOException {
        json.writeObjectFieldStart(name);
        json.writeStringField("type", inclusive ? "inclusive" : "exclusive");
        if (!position.isEdge()) {
            clustering(position.clustering());
        }
        deletion(deletion);
        json.writeEndObject();
    }

    private void deletion(Deletion deletion) throws IOException {
        startFlatObject("deletion_info");
        json.writeStringField("marked_deleted", micros(deletion.markedForDeleteAt()));
        json.writeStringField("local_delete_time", seconds(deletion.localDeletionTime()));
        json.writeEndObject();
    }

    private String micros(long timestamp) {
        return ReadableText.micros(timestamp, options.rawTimes());
    }

    private String seconds(long time) {
        return ReadableText.seconds(time, options.rawTimes());
    }
}
