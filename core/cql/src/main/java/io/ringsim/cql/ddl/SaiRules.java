package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.schema.SaiOptions;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.CustomType;
import io.ringsim.cql.type.Similarity;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.VectorType;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The validation of a new storage-attached index, following {@code StorageAttachedIndex#validateOptions}. */
final class SaiRules {
    private static final List<String> TEXT_OPTIONS = List.of("case_sensitive", "normalize", "ascii");
    private static final List<String> GRAPH_OPTIONS = List.of("maximum_node_connections", "construction_beam_width");
    private static final List<String> VECTOR_OPTIONS = List.of("similarity_function", "optimize_for");
    private static final String VECTOR_WARNING = """
            SAI ANN indexes on vector columns are experimental and are not recommended for production use.
            They don't yet support SELECT queries with:
             * Consistency level higher than ONE/LOCAL_ONE.
             * Paging.
             * No LIMIT clauses.
             * PER PARTITION LIMIT clauses.
             * GROUP BY clauses.
             * Aggregation functions.
             * Filters on columns without a SAI index.""";

    private SaiRules() {}

    /** Rejects an invalid index, and returns the client warnings of a valid one. */
    static List<String> validate(Column column, IndexedColumn.Target target, SortedMap<String, String> options) {
        check(
                column.name().matches("\\w{1,48}"),
                "Column '" + column.name() + "' is longer than the permissible name length of 48 characters or"
                        + " contains non-alphanumeric-underscore characters");
        var unknownOptions = new TreeSet<>(options.keySet());
        List.of(TEXT_OPTIONS, GRAPH_OPTIONS, VECTOR_OPTIONS).forEach(unknownOptions::removeAll);
        if (!unknownOptions.isEmpty()) {
            throw CqlError.config(
                    "Properties specified " + unknownOptions + " are not understood by StorageAttachedIndex");
        }
        var types = target.types(column.type());
        var type = types.size() == 1 ? types.get(0) : column.type();
        checkTextOptions(column, type, options);
        checkVectorOptions(type, options);
        for (var partType : types) {
            check(partType != SimpleType.BLOB && !(partType instanceof CustomType), "Unsupported type: " + partType);
        }

        if (!(type instanceof VectorType vector)) {
            return List.of();
        }
        check(
                vector.element() == SimpleType.FLOAT,
                "SAI ANN indexes are only allowed on vector columns with float elements");
        check(
                vector.dimension() > 1 || SaiOptions.of(options).similarity() != Similarity.COSINE,
                "Cosine similarity is not supported for single-dimension vectors");
        return List.of(VECTOR_WARNING);
    }

    private static void checkTextOptions(Column column, CqlType type, SortedMap<String, String> options) {
        var textOptions = new TreeMap<>(options);
        textOptions.keySet().retainAll(TEXT_OPTIONS);
        check(
                textOptions.isEmpty() || !column.isPrimaryKey(),
                "Analysis options are not supported on primary key columns, but found "
                        + textOptions.entrySet().stream()
                                .map(option -> "'" + option.getKey() + "': '" + option.getValue() + "'")
                                .collect(Collectors.joining(", ", "{", "}")));
        boolean isText = type == SimpleType.TEXT || type == SimpleType.ASCII;
        check(textOptions.isEmpty() || isText, "CQL type " + type + " cannot be analyzed.");
        textOptions.forEach((name, value) -> {
            check(!value.isEmpty(), "Empty value for boolean option '" + name + "'");
            check(value.matches("(?i)true|false"), "Illegal value for boolean option '" + name + "': " + value);
        });
    }

    /** Follows {@code IndexWriterConfig#fromOptions}, whose messages have "null" in place of the index name. */
    private static void checkVectorOptions(CqlType type, SortedMap<String, String> options) {
        check(
                type instanceof VectorType || TEXT_OPTIONS.containsAll(options.keySet()),
                "CQL type " + type + " cannot have vector options");
        for (var name : GRAPH_OPTIONS) {
            check(
                    !options.containsKey(name),
                    name + " cannot be set, as in Cassandra's default configuration; remove the option");
        }
        var function = options.getOrDefault("similarity_function", "cosine").toUpperCase(Locale.ROOT);
        var functions = Arrays.stream(Similarity.values()).map(Similarity::name).toList();
        var errorInfix = " was not recognized for index null. Valid values are: ";
        check(
                functions.contains(function),
                "Similarity function " + function + errorInfix + String.join(", ", functions));
        var goal = options.getOrDefault("optimize_for", "latency").toUpperCase(Locale.ROOT);
        check(goal.matches("LATENCY|RECALL"), "optimize_for '" + goal + "'" + errorInfix + "LATENCY, RECALL");
    }
}
