package io.ringsim.schema;

import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * A snapshot of all keyspaces, tables and other schema objects of a cluster. Immutable.
 *
 * <p>Each definition has a version that increases when it is changed or dropped. The metadata log puts all
 * changes into one order, so a name and a version identify one definition on all nodes.
 *
 * @param configured the schema version of the initial schema with which every node is configured
 * @param entries the definitions sorted by name, including dropped ones
 */
public record Schema(String configured, List<Entry> entries) {
    /**
     * A versioned definition, or the tombstone of a dropped one.
     *
     * @param name the name of the definition
     * @param version the version; 0 for a definition from the configuration
     * @param definition the definition, or empty if it was dropped
     */
    public record Entry(Definition.Name name, int version, Optional<Definition> definition) {}

    /** Creates the schema with an immutable copy of the list. */
    public Schema {
        entries = List.copyOf(entries);
    }

    /**
     * {@return the initial schema for the configured keyspaces and tables}
     *
     * @param name the schema version to use until the first change
     */
    public static Schema configured(String name, List<Keyspace> keyspaces, List<TableMetadata> tables) {
        var entries = new ArrayList<Entry>();
        for (var keyspace : keyspaces) {
            entries.add(initialEntry(KeyspaceDefinition.of(keyspace)));
        }
        for (var table : tables) {
            entries.add(initialEntry(TableDefinition.of(table, List.of(), List.of(), new TreeMap<>())
                    .withIdsForVersion(0)));
        }
        entries.sort(Comparator.comparing(Entry::name));
        return new Schema(name, List.of()).withEntries(entries);
    }

    private static Entry initialEntry(Definition definition) {
        return new Entry(definition.name(), 0, Optional.of(definition));
    }

    /**
     * {@return the schema version, which is equal on nodes with equal schemas} It is {@link #configured()} until the
     * first change, and a UUID afterwards.
     */
    public String version() {
        var changes = changes().stream().map(Schema::identityOf).toList();
        return changes.isEmpty() ? configured : uuid(configured + changes).toString();
    }

    /**
     * Returns the text with which an entry contributes to the schema version. It leaves out the content of the
     * definition, because builds print that content differently, and must agree on the version.
     */
    private static String identityOf(Entry entry) {
        var name = entry.name();
        var id = entry.definition().orElse(null) instanceof TableDefinition table
                ? table.id().toString()
                : "";
        return String.join(" ", name.kind(), name.keyspace(), name.name(), Integer.toString(entry.version()), id);
    }

    /**
     * {@return the UUID that represents a schema version to CQL clients}
     *
     * @param version a result of {@link #version()}
     */
    public static UUID uuid(String version) {
        return UUID.nameUUIDFromBytes(version.getBytes(StandardCharsets.UTF_8));
    }

    /** {@return an immutable list of the entries that were created, altered or dropped since the initial schema} */
    public List<Entry> changes() {
        return entries.stream().filter(entry -> entry.version() > 0).toList();
    }

    private Schema withEntries(Collection<Entry> replacements) {
        var merged = new ArrayList<>(entries);
        for (var entry : replacements) {
            int index = Collections.binarySearch(merged, entry, Comparator.comparing(Entry::name));
            if (index >= 0) {
                merged.set(index, entry);
            } else {
                merged.add(-index - 1, entry);
            }
        }
        return new Schema(configured, merged);
    }

    /** {@return a schema in which a definition is added, or replaces the definition of the same name} */
    public Schema withDefinition(Definition definition) {
        var existing = entry(definition.name());
        int version = existing.map(Entry::version).orElse(0) + 1;
        var stored = definition;
        if (definition instanceof TableDefinition table) {
            var previous = existing.flatMap(Entry::definition);
            stored = previous.isPresent()
                    ? table.withIdsOf((TableDefinition) previous.get())
                    : table.withIdsForVersion(version);
        }
        return withEntries(List.of(new Entry(stored.name(), version, Optional.of(stored))));
    }

    /** {@return a schema in which a definition is dropped} Dropping a keyspace drops everything in it. */
    public Schema drop(Definition dropped) {
        return withEntries(entries.stream()
                .filter(entry ->
                        isPartOf(entry.name(), dropped) && entry.definition().isPresent())
                .map(entry -> new Entry(entry.name(), entry.version() + 1, Optional.empty()))
                .toList());
    }

    /** Returns whether a name is that of the definition, or is within the keyspace that it defines. */
    private static boolean isPartOf(Definition.Name name, Definition definition) {
        return definition instanceof KeyspaceDefinition
                ? name.keyspace().equals(definition.name().keyspace())
                : name.equals(definition.name());
    }

    /**
     * {@return a schema in which a table has a new, empty incarnation} The table keeps its CQL id and its definition.
     *
     * @param id the keyspace and table name
     * @throws java.util.NoSuchElementException if the table does not exist
     */
    public Schema truncate(TableId id) {
        var table = table(id).orElseThrow();
        int version = entry(table.name()).orElseThrow().version() + 1;
        return withEntries(List.of(new Entry(table.name(), version, Optional.of(table.truncate()))));
    }

    /**
     * {@return a schema in which the tables that were just created or truncated have their final ids} The metadata log
     * calls this for each of its entries.
     *
     * @param hash the hash of the metadata log entry, from which the tag in the new ids is derived
     */
    public Schema tagNewIncarnations(long hash) {
        int tag = 1 + Math.floorMod(hash, Integer.MAX_VALUE);
        var taggedEntries = entries.stream().map(entry -> applyTag(entry, tag)).toList();
        return taggedEntries.equals(entries) ? this : new Schema(configured, taggedEntries);
    }

    private static Entry applyTag(Entry entry, int tag) {
        return entry.definition().orElse(null) instanceof TableDefinition table && table.lacksTag()
                ? new Entry(entry.name(), entry.version(), Optional.of(table.withTag(tag)))
                : entry;
    }

    /** {@return whether an incarnation of a table has been dropped or truncated} */
    public boolean isObsolete(TableId id) {
        return compareWithCurrent(id) < 0;
    }

    /** {@return whether an incarnation of a table comes from a schema change that this schema lacks} */
    public boolean isBehind(TableId id) {
        return compareWithCurrent(id) > 0;
    }

    /** Returns a negative number, zero or a positive number if the incarnation is older, current or newer. */
    private int compareWithCurrent(TableId id) {
        var entry = entry(TableDefinition.nameOf(id));
        if (entry.isEmpty()) {
            return id.isInitial() ? 0 : 1;
        }
        if (entry.get().definition().orElse(null) instanceof TableDefinition table) {
            return id.incarnation().compareTo(table.incarnation());
        }
        // The table was dropped, so only an incarnation that was created after the drop is newer.
        return id.incarnation().created() > entry.get().version() ? 1 : -1;
    }

    private Optional<Entry> entry(Definition.Name name) {
        int index = countBefore(name);
        boolean exists = index < entries.size() && entries.get(index).name().equals(name);
        return exists ? Optional.of(entries.get(index)) : Optional.empty();
    }

    /** Returns the number of entries whose names precede a name, by binary search. */
    private int countBefore(Definition.Name name) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).name().compareTo(name) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** {@return the keyspace with the given name, or empty if it does not exist} */
    public Optional<KeyspaceDefinition> keyspace(String name) {
        return entry(KeyspaceDefinition.nameOf(name)).flatMap(Entry::definition).map(KeyspaceDefinition.class::cast);
    }

    /** {@return an immutable list of the keyspaces, sorted by name} */
    public List<KeyspaceDefinition> keyspaces() {
        var keyspaces = new ArrayList<KeyspaceDefinition>();
        int index = 0;
        while (index < entries.size()) {
            var name = entries.get(index).name().keyspace();
            keyspace(name).ifPresent(keyspaces::add);
            index = countBefore(name + '\0');
        }
        return List.copyOf(keyspaces);
    }

    /** {@return the tables of this schema that a later schema has dropped, recreated or truncated} */
    public List<TableId> droppedIn(Schema next) {
        return tables().stream()
                .map(table -> table.metadata().id())
                .filter(id -> !next.hasIncarnation(id))
                .toList();
    }

    private boolean hasIncarnation(TableId id) {
        return table(id).filter(table -> table.metadata().id().equals(id)).isPresent();
    }

    /** {@return an immutable list of the storage metadata of all tables} */
    public List<TableMetadata> metadata() {
        return tables().stream().map(TableDefinition::metadata).toList();
    }

    /**
     * {@return the table with the given name, or empty if it or its keyspace does not exist}
     *
     * @param id the keyspace and table name; the incarnation is ignored
     */
    public Optional<TableDefinition> table(TableId id) {
        return entry(TableDefinition.nameOf(id))
                .flatMap(Entry::definition)
                .map(TableDefinition.class::cast)
                .filter(table -> keyspace(id.keyspace()).isPresent());
    }

    /** {@return an immutable list of all tables, sorted by keyspace and name} */
    public List<TableDefinition> tables() {
        return definitionsOf(TableDefinition.class, entries).stream()
                .filter(table -> keyspace(table.name().keyspace()).isPresent())
                .toList();
    }

    /** {@return an immutable list of the tables of a keyspace, sorted by name} */
    public List<TableDefinition> tables(String keyspace) {
        return keyspace(keyspace).isPresent() ? definitionsOf(TableDefinition.class, entriesOf(keyspace)) : List.of();
    }

    private List<Entry> entriesOf(String keyspace) {
        return entries.subList(countBefore(keyspace), countBefore(keyspace + '\0'));
    }

    private int countBefore(String keyspace) {
        return countBefore(new Definition.Name(keyspace, /* kind= */ "", /* name= */ ""));
    }

    /** {@return a schema with only the selected tables, their keyspaces, and the user-defined types of those keyspaces} */
    public Schema restrictTo(Predicate<TableId> isSelected) {
        var selectedNames = new TreeSet<Definition.Name>();
        for (var table : tables()) {
            if (isSelected.test(table.metadata().id())) {
                selectedNames.add(table.name());
                if (selectedNames.add(KeyspaceDefinition.nameOf(table.name().keyspace()))) {
                    describedObjects(Described.TYPE, table.name().keyspace())
                            .forEach(type -> selectedNames.add(type.name()));
                }
            }
        }
        return new Schema(
                configured,
                entries.stream()
                        .filter(entry -> selectedNames.contains(entry.name()))
                        .toList());
    }

    /**
     * {@return an immutable list of the types, functions, aggregates or views of a keyspace, sorted by name}
     *
     * @param kind the {@link Described#kind()} to select
     */
    public List<Described> describedObjects(String kind, String keyspace) {
        int from = countBefore(new Definition.Name(keyspace, kind, /* name= */ ""));
        int to = countBefore(new Definition.Name(keyspace, kind + '\0', /* name= */ ""));
        return definitionsOf(Described.class, entries.subList(from, to));
    }

    private static <D extends Definition> List<D> definitionsOf(Class<D> type, List<Entry> entries) {
        return entries.stream()
                .map(entry -> entry.definition().orElse(null))
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }
}
