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
 * differ. The newest definition of each table counts, and the files of a table that was truncated in between are left out.
 *
 * @param schema the newest definitions of the tables to load
 */
public record SnapshotSet(List<Snapshots.Stored> snapshots, Schema schema) {

    /** Selects the snapshots and tables of the scope. */
    public static SnapshotSet of(List<Snapshots.Stored> stored, SnapshotScope scope) {
        var named = stored.stream()
                .filter(snapshot -> snapshot.spec().name().equals(scope.name()))
                .toList();
        var newest = new TreeMap<Definition.Name, Schema.Entry>();
        for (var snapshot : named) {
            for (var entry : snapshot.spec().schema().entries()) {
                newest.merge(entry.name(), entry, BinaryOperator.maxBy(Comparator.comparingInt(Schema.Entry::version)));
            }
        }
        var schema = new Schema("", List.copyOf(newest.values())).restrictedTo(scope::includes);
        var tables = schema.metadata().stream().map(TableMetadata::id).toList();
        return new SnapshotSet(
                named.stream()
                        .map(snapshot -> snapshot.restrictedTo(tables::contains))
                        .toList(),
                schema);
    }

    /** Returns the first reason why a ring with the given schema would misread or hide the rows. */
    public Optional<String> conflictWith(Schema live) {
        for (var type : types()) {
            if (typeIn(live, type)
                    .filter(liveType -> !liveType.properties()
                            .entrySet()
                            .containsAll(type.properties().entrySet()))
                    .isPresent()) {
                return Optional.of("the type " + type.keyspace() + "." + type.title()
                        + " lacks fields of the snapshot, or has other ones; alter or drop it");
            }
        }
        return schema.tables().stream()
                .flatMap(table ->
                        live.table(table.metadata().id()).flatMap(liveTable -> conflict(table, liveTable)).stream())
                .findFirst();
    }

    private static Optional<String> conflict(TableDefinition saved, TableDefinition live) {
        var name = "the table " + saved.metadata().id();
        // A configured table has no columns of its own.
        boolean hasColumns = !saved.columns().isEmpty() && !live.columns().isEmpty();
        if (!saved.metadata().comparator().equals(live.metadata().comparator())
                || (hasColumns && !keyOf(saved).equals(keyOf(live)))) {
            return Optional.of(
                    name + " has another primary key than in the snapshot; drop it, and the load creates it");
        }
        var names = live.columns().stream().map(ColumnDefinition::name).toList();
        return saved.columns().stream()
                .filter(column -> hasColumns && !live.columns().contains(column))
                .filter(column ->
                        !droppedColumns(live).containsKey(TableDefinition.DROPPED_COLUMNS + "/" + column.name()))
                .findFirst()
                .map(column -> names.contains(column.name())
                        ? name + " defines the column " + column.name() + " differently from the snapshot, where it is "
                                + column.type() + "; drop the table, and the load creates it"
                        : name + " lacks the column " + column.name() + " " + column.type()
                                + " of the snapshot; add it, or drop the table");
    }

    private static List<ColumnDefinition> keyOf(TableDefinition table) {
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
                .flatMap(keyspace ->
                        schema.described(Described.TYPE, keyspace.keyspace().name()).stream())
                .toList();
    }

    private static Optional<Described> typeIn(Schema live, Described type) {
        return live.described(Described.TYPE, type.keyspace()).stream()
                .filter(candidate -> candidate.name().equals(type.name()))
                .findFirst();
    }

    /**
     * Returns the schema with the definitions that it lacks. An existing table only gains the record of the dropped columns,
     * whose cells in the snapshot would otherwise be visible.
     */
    public Schema addedTo(Schema live) {
        var missing = new ArrayList<Definition>();
        schema.keyspaces().stream()
                .filter(definition ->
                        live.keyspace(definition.keyspace().name()).isEmpty())
                .forEach(missing::add);
        types().stream().filter(type -> typeIn(live, type).isEmpty()).forEach(missing::add);
        for (var table : schema.tables()) {
            var liveTable = live.table(table.metadata().id());
            var properties = droppedColumns(table);
            liveTable.ifPresent(existing -> properties.putAll(existing.properties()));
            if (liveTable.isEmpty()) {
                missing.add(table);
            } else if (!properties.equals(liveTable.get().properties())) {
                missing.add(TableDefinition.of(
                        liveTable.get().metadata(),
                        liveTable.get().columns(),
                        liveTable.get().indexes(),
                        properties));
            }
        }
        var extended = live;
        for (var definition : missing) {
            extended = extended.with(definition);
        }
        return extended;
    }

    /** Returns the ranges of each replica that none of the given snapshots has. */
    public static List<MissingData> missing(List<Snapshots.Spec> loaded, List<Keyspace> keyspaces, TokenRing ring) {
        var reason = "no snapshot of this load has these ranges; load those of the other nodes too";
        var missing = new ArrayList<MissingData>();
        for (var replica : ring.nodes().stream().sorted().toList()) {
            for (var owned : KeyspaceRanges.owned(keyspaces, ring, replica)) {
                var covered = loaded.stream()
                        .flatMap(snapshot -> snapshot.covered(owned.keyspace(), owned.ranges()).stream())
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

    /** Returns the tables to load of which some snapshots have an earlier incarnation. */
    public List<TableId> superseded() {
        return snapshots.stream()
                .flatMap(snapshot -> snapshot.spec().schema().metadata().stream())
                .map(TableMetadata::id)
                .filter(id -> schema.table(id).isPresent() && schema.isObsolete(id))
                .map(TableId::named)
                .distinct()
                .toList();
    }
}
