package io.ringsim.data;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The storage-level definition of a table, formerly called a column family. Immutable.
 *
 * <p>The rows of a partition are ordered by {@code comparator}. In the data model of Cassandra 0.6, each row
 * corresponds to one column and has a single cell. As in Cassandra 1.2 and later (CASSANDRA-3237), a row of a super
 * column family is one subcolumn, and its clustering is the composite of the supercolumn name and the subcolumn name.
 *
 * @param id the name of the table
 * @param comparator the order of rows within a partition: {@code CompareWith}, or in a super column family the
 *     composite of {@code CompareWith} and {@code subcomparator}
 * @param subcomparator the order of subcolumns ({@code CompareSubcolumnsWith}); present only for super column families
 * @param indexed the local secondary indexes
 * @param options the table options
 */
public record TableMetadata(
        TableId id,
        ComparatorType comparator,
        Optional<ComparatorType> subcomparator,
        List<TableIndex> indexed,
        TableOptions options) {
    /** Creates the definition with an immutable copy of the list. */
    public TableMetadata {
        indexed = List.copyOf(indexed);
        if (subcomparator.isPresent() && !(comparator instanceof CompositeType)) {
            // A stored schema may name only the order of the supercolumns.
            comparator = new CompositeType(List.of(comparator, subcomparator.get()));
        }
    }

    /** {@return a standard table with default options whose rows are ordered as bytes} */
    public static TableMetadata standard(TableId id) {
        return standard(id, ComparatorType.BYTES);
    }

    /**
     * {@return a standard table with default options}
     *
     * @param comparator the order of rows
     */
    public static TableMetadata standard(TableId id, ComparatorType comparator) {
        return new TableMetadata(id, comparator, Optional.empty(), List.of(), TableOptions.defaults());
    }

    /**
     * {@return a super column family with default options}
     *
     * @param comparator the order of supercolumns
     * @param subcomparator the order of subcolumns
     */
    public static TableMetadata superFamily(TableId id, ComparatorType comparator, ComparatorType subcomparator) {
        var composite = new CompositeType(List.of(comparator, subcomparator));
        return new TableMetadata(id, composite, Optional.of(subcomparator), List.of(), TableOptions.defaults());
    }

    /** {@return a copy with the given options} */
    public TableMetadata withOptions(TableOptions newOptions) {
        return new TableMetadata(id, comparator, subcomparator, indexed, newOptions);
    }

    /** {@return a copy with exactly the given secondary indexes} */
    public TableMetadata withIndexes(List<TableIndex> indexes) {
        return new TableMetadata(id, comparator, subcomparator, indexes, options);
    }

    /** {@return whether this table is a super column family} */
    public boolean isSuper() {
        return subcomparator.isPresent();
    }

    /** {@return how long tombstones are kept before they can be purged ({@code gc_grace_seconds})} */
    public Duration gcGrace() {
        return options.gcGrace();
    }
}
