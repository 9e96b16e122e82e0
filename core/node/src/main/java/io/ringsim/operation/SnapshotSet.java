package io.ringsim.operation;

import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.schema.ColumnDefinition;
import io.ringsim.schema.Definition;
import io.ringsim.schema.Described;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import io.ringsim.spi.Snapshots;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The snapshots of several nodes that are loaded together. The nodes took them at different times, so their schemas can
 * differ. The newest definition of each table is used, and the files of a table that was truncated in between are left out.
 *
 * @param schema the newest definitions of the tables to load
 */
public record SnapshotSet(List<Snapshots.Stored> snapshots, Schema schema) {

    /** Selects the snapshots and tables of the scope. */
    public static SnapshotSet of(List<Snapshots.Stored> stored, SnapshotScope scope) {
        var matching = stored.stream()
                .filter(snapshot -> snapshot.spec().name().equals(scope.name()))
                .toList();
        var newest = new TreeMap<Definition.Name, Schema.Entry>();
        for (var snapshot : matching) {
            for (var entry : snapshot.spec().schema().entries()) {
                newest.merge(entry.name(), entry, BinaryOperator.maxBy(Comparator.comparingInt(Schema.Entry::version)));
            }
        }
        var schema = new Schema(/* configured= */ "", List.copyOf(newest.values())).restrictTo(scope::includes);
        var tables = schema.metadata().stream().map(TableMetadata::id).toList();
        return new SnapshotSet(
                matching.stream()
                        .map(snapshot -> snapshot.restrictedTo(tables::contains))
                        .toList(),
                schema);
    }

    /** Returns the first reason why a ring with the given schema would misread or hide the rows. */
    public Optional<String> conflictWith(Schema live) {
        for (var type : types()) {
            var liveType = typeIn(live, type);
            if (liveType.isPresent()
                    && !liveType.get()
                            .properties()
                            .entrySet()
                            .containsAll(type.properties().entrySet())) {
                return Optional.of("the type " + type.keyspace() + "." + type.title()
                        + " lacks fields of the snapshot, or has other ones; alter or drop it");
            }
        }
        for (var table : schema.tables()) {
            var conflict = live.table(table.metadata().id()).flatMap(liveTable -> tableConflict(table, liveTable));
            if (conflict.isPresent()) {
                return conflict;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> tableConflict(TableDefinition saved, TableDefinition live) {
        var name = "the table " + saved.metadata().id();
        // A table that is defined in the configuration has no column definitions, so only its comparator can be
        // compared.
        boolean hasColumns = !saved.columns().isEmpty() && !live.columns().isEmpty();
        boolean hasSameKey =
                saved.metadata().comparator().equals(live.metadata().comparator())
                        && (!hasColumns || primaryKeyOf(saved).equals(primaryKeyOf(live)));
        if (!hasSameKey) {
            return Optional.of(
                    name + " has another primary key than in the snapshot; drop it, and the load creates it");
        }
        if (!hasColumns) {
            return Optional.empty();
        }
        for (var column : saved.columns()) {
            if (!live.columns().contains(column) && !hasDropped(live, column)) {
                return Optional.of(name + describeColumnConflict(column, live));
            }
        }
        return Optional.empty();
    }

    private static boolean hasDropped(TableDefinition table, ColumnDefinition column) {
        return droppedColumns(table).containsKey(TableDefinition.DROPPED_COLUMNS + "/" + column.name());
    }

    private static String describeColumnConflict(ColumnDefinition column, TableDefinition live) {
        var liveNames = live.columns().stream().map(ColumnDefinition::name).toList();
        return liveNames.contains(column.name())
                ? " defines the column " + column.name() + " differently from the snapshot, where it is "
                        + column.type() + "; drop the table, and the load creates it"
                : " lacks the column " + column.name() + " " + column.type()
                        + " of the snapshot; add it, or drop the table";
    }

    private static List<ColumnDefinition> primaryKeyOf(TableDefinition table) {
        return table.columns().stream()
                .filter(column -> column.position() >= 0)
                .sorted(Comparator.comparing(ColumnDefinition::name))
                .toList();
    }

    private static SortedMap<String, String> droppedColumns(TableDefinition table) {
        var dropped = new TreeMap<>(table.properties());
        dropped.keySet().removeIf(key -> !key.startsWith(TableDefinition.DROPPED_COLUMNS + "/"));
        return dropped;
    }

    private List<Described> types() {
        return schema.keyspaces().stream()
                .flatMap(keyspace -> schema
                        .describedObjects(Described.TYPE, keyspace.keyspace().name())
                        .stream())
                .toList();
    }

    private static Optional<Described> typeIn(Schema live, Described type) {
        return live.describedObjects(Described.TYPE, type.keyspace()).stream()
                .filter(candidate -> candidate.name().equals(type.name()))
                .findFirst();
    }

    /**
     * Returns the live schema plus the keyspaces, types and tables that only the snapshots have. A table that already exists
     * gains only the list of dropped columns, because the snapshot's cells of those columns would otherwise be visible.
     */
    public Schema addedTo(Schema live) {
        var missing = new ArrayList<Definition>();
        for (var definition : schema.keyspaces()) {
            if (live.keyspace(definition.keyspace().name()).isEmpty()) {
                missing.add(definition);
            }
        }
        for (var type : types()) {
            if (typeIn(live, type).isEmpty()) {
                missing.add(type);
            }
        }
        for (var table : schema.tables()) {
            var liveTable = live.table(table.metadata().id()).orElse(null);
            if (liveTable == null) {
                missing.add(table);
                continue;
            }
            var properties = droppedColumns(table);
            properties.putAll(liveTable.properties());
            if (!properties.equals(liveTable.properties())) {
                missing.add(
                        TableDefinition.of(liveTable.metadata(), liveTable.columns(), liveTable.indexes(), properties));
            }
        }
        var extended = live;
        for (var definition : missing) {
            extended = extended.withDefinition(definition);
        }
        return extended;
    }

    /** Returns the ranges of each replica that none of the given snapshots has. */
    public static List<MissingData> findMissingData(
            List<Snapshots.Spec> loadedSnapshots, List<Keyspace> keyspaces, TokenRing ring) {
        var reason = "no snapshot of this load has these ranges; load those of the other nodes too";
        var missing = new ArrayList<MissingData>();
        for (var replica : ring.nodes().stream().sorted().toList()) {
            for (var owned : KeyspaceRanges.replicatedBy(keyspaces, ring, replica)) {
                var covered = loadedSnapshots.stream()
                        .flatMap(snapshot -> snapshot.coveredRanges(owned.keyspace(), owned.ranges()).stream())
                        .toList();
                var lacking = owned.ranges().stream()
                        .flatMap(range -> range.subtract(covered).stream())
                        .toList();
                if (!lacking.isEmpty()) {
                    missing.add(new MissingData(replica, owned.keyspace(), lacking, reason));
                }
            }
        }
        return missing;
    }

    public List<Snapshots.Spec> specs() {
        return snapshots.stream().map(Snapshots.Stored::spec).toList();
    }

    /** Returns the tables that were truncated or recreated between the snapshots, so that some snapshots have obsolete rows. */
    public List<TableId> supersededTables() {
        return snapshots.stream()
                .flatMap(snapshot -> snapshot.spec().schema().metadata().stream())
                .map(TableMetadata::id)
                .filter(id -> schema.table(id).isPresent() && schema.isObsolete(id))
                .map(TableId::withoutIncarnation)
                .distinct()
                .toList();
    }
}
