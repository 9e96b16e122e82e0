package io.ringsim.nodetool;

import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The statistics of a table on one node, from {@code nodetool tablestats} or {@code cfstats}. Zero means unknown.
 *
 * @param bytes the live bytes
 * @param snapshotBytes the bytes that only snapshots hold
 * @param compressionRatio at most 1
 */
public record TableStats(
        long bytes, int sstables, long maxSSTableBytes, long snapshotBytes, double compressionRatio, long partitions) {
    private static final String LIVE = "Space used (live)";
    private static final String LARGEST = "Max SSTable size";
    private static final Pattern FIELD = Pattern.compile(
            "(?<!Old )\\b(Keyspace|Table \\(index\\)|Table|Column Family|SSTable count|Max SSTable size|Space used \\(live\\)"
                    + "|Space used by snapshots|SSTable Compression Ratio|Number of)(?: \\(total\\)| \\w+ \\(estimate\\))?(?:, bytes)? ?: *(\\S.*)");

    /** The factor by which an SSTable may seem larger than its table, because {@code tablestats -H} rounds sizes. */
    private static final double ROUNDING = 1.01;

    private record Field(String text, int line) {}

    /** The lines of one table. */
    private record Block(Source source, String keyspace, String table, Map<String, Field> fields) {
        /**
         * Returns the table, or empty if the block has no size, or describes an index or a system table. With {@code
         * --sort}, nodetool prints no Keyspace line, and the Table line has the form {@code keyspace.table}.
         */
        Optional<TableId> applicationTable() {
            var live = fields.get(LIVE);
            if (live == null) {
                return Optional.empty();
            }
            String[] name = (keyspace.isEmpty() ? table : keyspace + "." + table).split("\\.", -1);
            if (name.length < 2 || !String.join("", name).matches("\\w+")) {
                throw BadInputException.at(
                        source.name(),
                        live.line,
                        "this size follows no valid keyspace and table name",
                        "include the 'Keyspace:' and 'Table:' lines");
            }
            boolean isOfApplication = name.length == 2 && !name[1].isEmpty() && !DescribedSchema.isSystem(name[0]);
            return isOfApplication ? Optional.of(new TableId(name[0], name[1])) : Optional.empty();
        }

        TableStats stats() {
            if (amount(LARGEST) > ROUNDING * amount(LIVE)) {
                throw BadInputException.at(
                        source.name(),
                        field(LARGEST).line,
                        "'" + LARGEST + "' is " + Amounts.bytes(amount(LARGEST)) + ", but '" + LIVE + "' of " + table
                                + " is only " + Amounts.bytes(amount(LIVE)),
                        "provide the unedited output");
            }
            // Without compression or SSTables, the ratio is -1 or 0.
            String ratio = field("SSTable Compression Ratio").text.replace(',', '.');
            return new TableStats(
                    amount(LIVE),
                    (int) Math.min(Integer.MAX_VALUE, amount("SSTable count")),
                    amount(LARGEST),
                    amount("Space used by snapshots"),
                    ratio.matches("\\d+(\\.\\d+)?") ? Math.min(1, Double.parseDouble(ratio)) : 0,
                    LoadSize.bytes(field("Number of").text).orElse(0));
        }

        private Field field(String name) {
            return fields.getOrDefault(name, new Field("0", 0));
        }

        private long amount(String name) {
            var field = field(name);
            return LoadSize.bytes(field.text)
                    .orElseThrow(() -> BadInputException.at(
                            source.name(),
                            field.line,
                            "'" + field.text + "' is not a valid number",
                            "provide the unedited output"));
        }
    }

    static final TableStats UNKNOWN = new TableStats(0, 0, 0, 0, 0, 0);

    /** Reads all tables except indexes and system tables. A table that is listed repeatedly gets its largest sizes. */
    static SortedMap<TableId, TableStats> read(Source source) {
        var tables = new TreeMap<TableId, TableStats>();
        for (Block block : splitIntoBlocks(source)) {
            block.applicationTable().ifPresent(id -> tables.merge(id, block.stats(), TableStats::mergeLarger));
        }
        if (tables.isEmpty()) {
            throw BadInputException.in(
                    source.name(),
                    "has no 'Space used (live)' line of an application table",
                    "provide the complete output of nodetool tablestats");
        }
        return tables;
    }

    private static List<Block> splitIntoBlocks(Source source) {
        var blocks = new ArrayList<>(List.of(new Block(source, "", "", new HashMap<>())));
        for (int number = 1; number <= source.lines().size(); number++) {
            Matcher field = FIELD.matcher(source.line(number));
            if (field.find()) {
                String value = field.group(2).strip();
                var current = blocks.get(blocks.size() - 1);
                switch (field.group(1)) {
                    case "Keyspace" -> blocks.add(new Block(source, value, "", new HashMap<>()));
                    case "Table (index)" -> blocks.add(new Block(source, current.keyspace, "", new HashMap<>()));
                    case "Table", "Column Family" ->
                        blocks.add(new Block(source, current.keyspace, value, new HashMap<>()));
                    default -> current.fields.put(field.group(1), new Field(value, number));
                }
            }
        }
        return blocks;
    }

    /** Returns the statistics with more live bytes, extended by the maxima of the other. */
    TableStats mergeLarger(TableStats other) {
        return other.bytes > bytes ? other.withMaximaOf(this) : withMaximaOf(other);
    }

    TableStats withMaximaOf(TableStats other) {
        return new TableStats(
                bytes,
                sstables,
                Math.max(maxSSTableBytes, other.maxSSTableBytes),
                Math.max(snapshotBytes, other.snapshotBytes),
                compressionRatio,
                partitions);
    }

    /** Returns the mean uncompressed size of a partition, or 0. */
    public long partitionBytes() {
        if (partitions == 0) {
            return 0;
        }
        return Math.round(bytes / (compressionRatio == 0 ? 1 : compressionRatio) / partitions);
    }
}
