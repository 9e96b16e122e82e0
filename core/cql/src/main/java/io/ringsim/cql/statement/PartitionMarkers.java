package io.ringsim.cql.statement;

import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Relation;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the bind variables that make up the partition key. Drivers use their indexes for token-aware routing. */
final class PartitionMarkers {
    private PartitionMarkers() {}

    static List<Integer> of(CqlTable table, List<Relation> where, Variables variables) {
        var byColumn = new TreeMap<String, Term>();
        for (var relation : where) {
            if (relation instanceof Relation.ColumnComparison compares
                    && compares.comparison() == Relation.Comparison.EQUAL) {
                byColumn.put(compares.column(), compares.value());
            } else if (relation instanceof Relation.ColumnIn in
                    && !in.values().terms().isEmpty()) {
                byColumn.put(
                        in.column(), in.values().terms().get(in.values().terms().size() - 1));
            }
        }
        return of(table, byColumn, variables);
    }

    static List<Integer> of(CqlTable table, SortedMap<String, Term> byColumn, Variables variables) {
        var indexes = new ArrayList<Integer>();
        for (var column : table.partitionKey()) {
            if (byColumn.get(column.name()) instanceof Term.Marker marker) {
                indexes.add(variables.indexOf(marker));
            }
        }
        return indexes.size() == table.partitionKey().size() ? indexes : List.of();
    }
}
