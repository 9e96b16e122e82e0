package io.ringsim.explain;

import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.trace.RunKeys;
import io.ringsim.verdict.DataLocation;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The data whose history is recorded.
 *
 * @param key the key; empty if the table models only sizes
 * @param range the observed range of a size-only table, or the key's range in the initial ring
 */
record HistorySubject(TableId table, Optional<Key> key, TokenRange range) {
    private static final Pattern RANGE = Pattern.compile("\\s*(?:range )?\\((.*), ?(.*)],?\\s*");

    /**
     * Resolves the options of {@code ringsim explain}. An empty option takes its value from the run's offender.
     *
     * @throws BadInputException if the run has no such table or key, or no offender that supplies a missing key
     */
    static HistorySubject of(RingInspector ring, RunResult run, String keyText, String tableText) {
        var tables = findTables(ring, tableText);
        var offender = findOffender(run, tables, keyText);
        if (offender.isEmpty() && keyText.isEmpty()) {
            throw BadInputException.in(
                    "--key",
                    "no data check of this run names a key" + (tableText.isEmpty() ? "" : " of " + tableText)
                            + ", so there is nothing to explain",
                    "use for example --key " + ShellWord.quote(exampleKey(ring, tables)));
        }

        String text = offender.map(DataLocation::subject).orElse(keyText);
        var candidates =
                offender.map(location -> findTables(ring, location.table())).orElse(tables);
        var tablesWithRows =
                candidates.stream().filter(table -> !ring.keys(table).isEmpty()).toList();
        var sizeOnlyTables = candidates.stream()
                .filter(table -> !tablesWithRows.contains(table))
                .toList();
        boolean namesRange = !sizeOnlyTables.isEmpty() && RANGE.matcher(text).matches();
        return tablesWithRows.isEmpty() || namesRange
                ? ofRange(ring, sizeOnlyTables, text)
                : ofKey(ring, tablesWithRows, text);
    }

    private static Optional<DataLocation> findOffender(RunResult run, List<TableId> tables, String keyText) {
        var tableNames = tables.stream().map(TableId::toString).toList();
        return Offender.all(run)
                .map(Offender::location)
                .filter(location -> tableNames.contains(location.table()))
                .filter(location -> keyText.isEmpty() || keyText.equals(location.subject()))
                .findFirst();
    }

    Token token() {
        return key.map(Key::token).orElseGet(range::right);
    }

    boolean isIn(Transfer transfer) {
        return transfer.keyspace().equals(table.keyspace())
                && (key.isPresent()
                        ? transfer.range().contains(token())
                        : !transfer.range().intersection(range).isEmpty());
    }

    /** Returns the location of the data in a ring. */
    DataLocation locationIn(TokenRing ring, ReplicationStrategy replication) {
        var replicas = replication.replicas(ring, token());
        return key.map(partitionKey -> DataLocation.of(table, partitionKey, ring, replicas))
                .orElseGet(() -> DataLocation.of(table, range, replicas));
    }

    private static List<TableId> findTables(RingInspector ring, String text) {
        var design = ring.design();
        var tables = design.tablesByKeyspace();
        var declaredTables = design.keyspaces().stream()
                .flatMap(keyspace -> tables.getOrDefault(keyspace.name(), List.of()).stream());
        var allTables = Stream.concat(declaredTables, ring.workloadTables().stream())
                .distinct()
                .toList();
        var matchingTables = allTables.stream()
                .filter(table -> text.isEmpty() || text.equals(table.toString()) || text.equals(table.table()))
                .toList();
        if (allTables.isEmpty()) {
            throw BadInputException.in(
                    "RUN", "this run has no tables, so there is nothing to explain", "use a scenario with tables");
        }
        if (matchingTables.isEmpty()) {
            throw BadInputException.in(
                    "--table",
                    "this run has no table " + text,
                    Suggestion.remedy(
                            text, allTables.stream().map(TableId::toString).toList()));
        }
        return matchingTables;
    }

    private static String exampleKey(RingInspector ring, List<TableId> tables) {
        return tables.stream()
                .flatMap(table -> ring.keys(table).stream())
                .findFirst()
                .map(DataLocation::nameOf)
                .orElseGet(() -> ring.design().ring().ranges().get(0).toString());
    }

    private static HistorySubject ofKey(RingInspector ring, List<TableId> tables, String text) {
        var key = RunKeys.of(ring).parse(text);
        var tablesWithKey =
                tables.stream().filter(table -> ring.keys(table).contains(key)).toList();
        if (tablesWithKey.isEmpty()) {
            throw BadInputException.in(
                    "--table", "key " + DataLocation.nameOf(key) + " is not in " + tables.get(0), "omit --table");
        }
        return new HistorySubject(
                requireSingle(tablesWithKey),
                Optional.of(key),
                ring.design().ring().primaryRange(key.token()));
    }

    private static HistorySubject ofRange(RingInspector ring, List<TableId> tables, String text) {
        var partitioner = ring.design().partitioner();
        var ends = RANGE.matcher(text);
        TokenRange range;
        try {
            range = ends.matches()
                    ? new TokenRange(parseToken(partitioner, ends.group(1)), parseToken(partitioner, ends.group(2)))
                    : ring.design().ring().primaryRange(parseToken(partitioner, text));
        } catch (IllegalArgumentException notAToken) {
            throw BadInputException.in(
                    "--key",
                    "'" + text + "' is neither a token nor a range, and the tables of this run model only sizes",
                    "use for example --key " + ShellWord.quote(exampleKey(ring, tables)),
                    notAToken);
        }
        return new HistorySubject(requireSingle(tables), Optional.empty(), range);
    }

    private static Token parseToken(Partitioner partitioner, String text) {
        return text.equals(partitioner.minimum().toString()) ? partitioner.minimum() : partitioner.parse(text);
    }

    private static TableId requireSingle(List<TableId> tables) {
        if (tables.size() > 1) {
            throw BadInputException.in(
                    "--table",
                    "several tables match: " + tables,
                    "use for example --table " + ShellWord.quote(tables.get(0).toString()));
        }
        return tables.get(0);
    }
}
