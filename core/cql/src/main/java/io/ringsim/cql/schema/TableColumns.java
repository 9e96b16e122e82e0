package io.ringsim.cql.schema;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.CustomType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.CompositeType;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds and validates the columns of a CREATE TABLE statement. */
public final class TableColumns {
    private TableColumns() {}

    public static List<Column> of(Statement.CreateTable create, CqlTypeResolver types) {
        var table = create.name();
        var declaredTypes = new TreeMap<String, CqlType>();
        var staticNames = new ArrayList<String>();
        for (var column : create.columns()) {
            var type = types.resolve(column.type());
            boolean hasNestedMultiCell = type instanceof UserType user
                    && type.isMultiCell()
                    && user.parts().stream().anyMatch(CqlType::isMultiCell);
            check(!hasNestedMultiCell, "Non-frozen UDTs with nested non-frozen collections are not supported");
            boolean isDuplicate = declaredTypes.put(column.name(), type) != null;
            check(!isDuplicate, "Duplicate column '" + column.name() + "' declaration for table '" + table + "'");
            if (column.isStatic()) {
                staticNames.add(column.name());
            }
        }

        // The key columns are removed from declaredTypes, which leaves the static and regular columns.
        var key = requireSinglePrimaryKey(create);
        var columns = new ArrayList<Column>();
        moveKeyColumns(columns, key.partition(), Kind.PARTITION_KEY, declaredTypes, create, staticNames);
        moveKeyColumns(columns, key.clustering(), Kind.CLUSTERING, declaredTypes, create, staticNames);
        boolean hasStatics = !staticNames.isEmpty();
        boolean hasClustering = !key.clustering().isEmpty();
        boolean hasUselessStatics = hasStatics && !hasClustering;
        check(
                create.isCompact() || !hasUselessStatics,
                "Static columns are only useful (and thus allowed) if the table has at least one clustering column");
        declaredTypes.forEach((name, type) -> columns.add(new Column(
                name,
                staticNames.contains(name) ? Kind.STATIC : Kind.REGULAR,
                /* position= */ -1,
                /* isDescending= */ false,
                type)));

        checkCounters(columns);
        checkOrder(key.clustering(), create.clusteringOrder());
        if (create.isCompact()) {
            checkCompact(declaredTypes, hasStatics, hasClustering);
        }
        return columns;
    }

    private static Statement.PrimaryKey requireSinglePrimaryKey(Statement.CreateTable create) {
        var keys = create.primaryKeys();
        var errorSuffix = " for table '" + create.name() + "' (exactly one required)";
        // The misspelling is part of Cassandra's message.
        check(!keys.isEmpty(), "No PRIMARY KEY specifed" + errorSuffix);
        check(keys.size() == 1, "Multiple PRIMARY KEY specified" + errorSuffix);
        return keys.get(0);
    }

    /** Checks the columns outside the primary key. Follows {@code CreateTableStatement#validateCompactTable}. */
    private static void checkCompact(
            SortedMap<String, CqlType> nonKeyTypes, boolean hasStatics, boolean hasClustering) {
        check(
                nonKeyTypes.values().stream().noneMatch(CqlType::isMultiCell),
                "Non-frozen collections and UDTs are not supported with COMPACT STORAGE");
        check(!hasStatics, "Static columns are not supported in COMPACT STORAGE tables");
        check(hasClustering || !nonKeyTypes.isEmpty(), "No definition found that is not part of the PRIMARY KEY");
        check(
                !hasClustering || nonKeyTypes.size() <= 1,
                "COMPACT STORAGE with composite PRIMARY KEY allows no more than one column not part of the PRIMARY KEY"
                        + " (got: " + String.join(", ", nonKeyTypes.keySet()) + ")");
    }

    /** Checks that the columns in CLUSTERING ORDER BY are a prefix of the clustering columns. */
    private static void checkOrder(List<String> clustering, List<Statement.Ordering> orderings) {
        var columns = orderings.stream().map(Statement.Ordering::column).toList();
        var others =
                columns.stream().filter(column -> !clustering.contains(column)).toList();
        check(
                others.isEmpty(),
                "Only clustering key columns can be defined in CLUSTERING ORDER directive: " + others
                        + " are not clustering columns");
        for (int i = 0; i < columns.size(); i++) {
            var expected = clustering.get(i);
            check(
                    columns.get(i).equals(expected),
                    columns.contains(expected)
                            ? "The order of columns in the CLUSTERING ORDER directive must match that of the clustering"
                                    + " columns (" + expected + " must appear before " + columns.get(i) + ")"
                            : "Missing CLUSTERING ORDER for column " + expected);
        }
    }

    /** Validates the named key columns, removes them from {@code declaredTypes} and appends them to {@code columns}. */
    private static void moveKeyColumns(
            List<Column> columns,
            List<String> names,
            Kind kind,
            SortedMap<String, CqlType> declaredTypes,
            Statement.CreateTable create,
            List<String> staticNames) {
        for (var name : names) {
            check(
                    columns.stream().noneMatch(column -> column.name().equals(name)),
                    "Duplicate column '" + name + "' in PRIMARY KEY clause for table '"
                            + create.name().name() + "'");
            var type = declaredTypes.remove(name);
            if (type == null) {
                throw CqlError.invalid("Unknown column '" + name + "' referenced in PRIMARY KEY for table '"
                        + create.name().name() + "'");
            }
            check(!staticNames.contains(name), "Static column '" + name + "' cannot be part of the PRIMARY KEY");
            checkKeyType(name, type);
            check(
                    kind != Kind.CLUSTERING || !CustomType.isOpaque(type),
                    "RingSim does not support type " + type + " for clustering column '" + name + "'; use a tuple");
            boolean isDescending = create.clusteringOrder().stream()
                    .anyMatch(order -> order.column().equals(name) && order.isDescending());
            columns.add(new Column(name, kind, names.indexOf(name), isDescending, type));
        }
    }

    private static void checkKeyType(String name, CqlType type) {
        var errorSuffix = " for PRIMARY KEY column '" + name + "'";
        var typeDescription = type instanceof UserType user
                ? "user-defined type \"" + user.keyspace() + "." + user.name() + "\""
                : "collection type " + type;
        check(!type.isMultiCell(), "Invalid non-frozen " + typeDescription + errorSuffix);
        check(type != SimpleType.COUNTER, "counter type is not supported" + errorSuffix);
        check(!type.hasDuration(), "duration type is not supported" + errorSuffix);
    }

    private static void checkCounters(List<Column> columns) {
        long counterCount = columns.stream()
                .filter(column -> column.type() == SimpleType.COUNTER)
                .count();
        long nonCounterCount =
                columns.stream().filter(column -> !column.isPrimaryKey()).count() - counterCount;
        check(
                counterCount == 0 || nonCounterCount == 0,
                "Cannot mix counter and non counter columns in the same table");
    }

    /** Returns the clustering comparator for a table with the given columns. */
    public static CompositeType orderOf(List<Column> columns) {
        return new CompositeType(columns.stream()
                .filter(column -> column.kind() == Kind.CLUSTERING)
                .map(TableColumns::orderOf)
                .toList());
    }

    private static ComparatorType orderOf(Column column) {
        return column.isDescending()
                ? column.type().order().descending()
                : column.type().order();
    }
}
