package io.ringsim.data;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The storage-level definition of a table, formerly called a column family. Immutable.
 *
 * <p>The rows of a standard table are ordered by {@code comparator}. In the data model of Cassandra 0.6, each row
 * corresponds to one column and has a single cell. The rows of a super column family are its supercolumns, and their
 * cells are the subcolumns, ordered by {@code subcomparator}.
 *
 * @param id the name of the table
 * @param comparator the order of rows within a partition ({@code CompareWith})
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
    /**
     * Creates the definition with an immutable copy of the list.
     *
     * @param id the name of the table
     * @param comparator the order of rows within a partition ({@code CompareWith})
     * @param subcomparator the order of subcolumns ({@code CompareSubcolumnsWith}); present only for super column
     *     families
     * @param indexed the local secondary indexes
     * @param options the table options
     */
    public TableMetadata {
        indexed = List.copyOf(indexed);
    }

    /**
     * {@return a standard table with default options whose rows are ordered as bytes}
     *
     * @param id the name of the table
     */
    public static TableMetadata standard(TableId id) {
        return standard(id, ComparatorType.BYTES);
    }

    /**
     * {@return a standard table with default options}
     *
     * @param id the name of the table
     * @param comparator the order of rows
     */
    public static TableMetadata standard(TableId id, ComparatorType comparator) {
        return new TableMetadata(id, comparator, Optional.empty(), List.of(), TableOptions.defaults());
    }

    /**
     * {@return a super column family with default options}
     *
     * @param id the name of the table
     * @param comparator the order of supercolumns
     * @param subcomparator the order of subcolumns
     */
    public static TableMetadata superFamily(TableId id, ComparatorType comparator, ComparatorType subcomparator) {
        return new TableMetadata(id, comparator, Optional.of(subcomparator), List.of(), TableOptions.defaults());
    }

    /**
     * {@return a copy with the given options}
     *
     * @param changed the new options
     */
    public TableMetadata with(TableOptions changed) {
        return new TableMetadata(id, comparator, subcomparator, indexed, changed);
    }

    /**
     * {@return a copy with exactly the given secondary indexes}
     *
     * @param indexes the indexes
     */
    public TableMetadata indexing(List<TableIndex> indexes) {
        return new TableMetadata(id, comparator, subcomparator, indexes, options);
    }

    /** {@return whether this table is a super column family} */
    public boolean isSuper() {
        return subcomparator.isPresent();
    }

    /** {@return the order of column names within a row: the subcomparator if present, otherwise byte order} */
    public Comparator<Bytes> cellOrder() {
        return subcomparator.orElse(ComparatorType.BYTES);
    }

    /** {@return how long tombstones are kept before they can be purged ({@code gc_grace_seconds})} */
    public Duration gcGrace() {
        return options.gcGrace();
    }
}
