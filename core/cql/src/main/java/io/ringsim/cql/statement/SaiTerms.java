package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.VectorType;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Partition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The terms of one storage-attached index: how they are compared, and how large they may be. */
record SaiTerms(Column column, IndexedColumn index) {
    /** Cassandra's default {@code sai_*_term_size} guardrails, in bytes. */
    private enum Guardrail {
        STRING(1 << 10, 8 << 10),
        FROZEN(1 << 10, 8 << 10),
        VECTOR(16 << 10, 32 << 10);

        private final int warnBytes;
        private final int failBytes;

        Guardrail(int warnBytes, int failBytes) {
            this.warnBytes = warnBytes;
            this.failBytes = failBytes;
        }
    }

    /** The length and the end marker of the key and of the value in the term of a map entry, in bytes. */
    private static final int ENTRY_OVERHEAD = 6;

    /** Returns the SAI that answers queries on a part of a column. As in Cassandra, a legacy index takes priority. */
    static Optional<SaiTerms> of(CqlTable table, Column column, IndexedColumn.Target part) {
        return table.indexes().stream()
                .filter(index -> index.column().equals(column.name()) && index.target() == part)
                .min(Comparator.comparing(IndexedColumn::isStorageAttached))
                .filter(IndexedColumn::isStorageAttached)
                .map(index -> new SaiTerms(column, index));
    }

    private CqlType type() {
        return index.target().types(column.type()).get(0);
    }

    private Guardrail guardrail() {
        if (type().parts().isEmpty() || index.target() == IndexedColumn.Target.ENTRIES) {
            return Guardrail.STRING;
        }
        return type() instanceof VectorType ? Guardrail.VECTOR : Guardrail.FROZEN;
    }

    /** Returns true if a search for a value finds a stored value. Unlike in Cassandra, the size of a term does not matter. */
    boolean matches(Bytes stored, Bytes searchValue) {
        return type().compare(index.options().term(stored), index.options().term(searchValue)) == 0;
    }

    /** Returns true if the index accepts a stored vector. One that was written before CREATE INDEX may be invalid. */
    boolean holdsVector(Bytes stored) {
        return index.options().similarity().rejectionReason(stored).isEmpty();
    }

    /** Rejects a vector that the index can neither store nor search for. */
    void checkVector(Bytes vector) {
        index.options().similarity().rejectionReason(vector).ifPresent(reason -> {
            throw CqlError.invalid(reason);
        });
    }

    /**
     * Validates a write against the table's indexes ({@code StorageAttachedIndex#validate}), and returns its client
     * warnings. Guardrails exempt superusers, and all clients if authentication is off ({@code Guardrail#enabled}).
     */
    static List<String> validate(CqlTable table, Partition update, Optional<Login> login) {
        boolean appliesGuardrails = login.filter(user -> !user.isSuperuser()).isPresent();
        var warnings = new ArrayList<String>();
        for (var index : table.indexes()) {
            if (index.isStorageAttached()) {
                var terms = new SaiTerms(table.column(index.column()), index);
                for (var cell : terms.cells(update)) {
                    terms.validate(cell, appliesGuardrails).ifPresent(warnings::add);
                }
            }
        }
        return warnings;
    }

    private List<Cell> cells(Partition update) {
        return Stream.concat(Stream.of(update.staticRow()), update.rows().stream())
                .flatMap(row -> row.cells(column.id()).stream())
                .filter(cell -> !cell.isTombstone())
                .toList();
    }

    private Optional<String> validate(Cell cell, boolean appliesGuardrails) {
        if (column.type() instanceof VectorType) {
            checkVector(cell.value());
        }
        var guardrail = guardrail();
        int size = appliesGuardrails ? termSize(cell) : 0;
        if (size <= guardrail.warnBytes) {
            return Optional.empty();
        }
        var message =
                "Guardrail sai_" + guardrail.name().toLowerCase(Locale.ROOT) + "_term_size violated: Value of column '"
                        + column.name() + "' has size " + size + ", this exceeds the ";
        check(size <= guardrail.failBytes, message + "failure threshold of " + guardrail.failBytes + ".");
        return Optional.of(message + "warning threshold of " + guardrail.warnBytes + ".");
    }

    private int termSize(Cell cell) {
        if (index.target() == IndexedColumn.Target.ENTRIES) {
            return cell.element().size() + cell.value().size() + ENTRY_OVERHEAD;
        }
        boolean isInPath =
                cell.isElement() && (index.target() == IndexedColumn.Target.KEYS || column.type() instanceof SetType);
        return index.options().term(isInPath ? cell.element() : cell.value()).size();
    }
}
