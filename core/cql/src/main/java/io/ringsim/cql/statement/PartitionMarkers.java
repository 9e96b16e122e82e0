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

    static List<Integer> findIndexes(CqlTable table, List<Relation> where, Variables variables) {
        var byColumn = new TreeMap<String, Term>();
        for (var relation : where) {
            if (relation instanceof Relation.ColumnComparison columnRelation
                    && columnRelation.comparison() == Relation.Comparison.EQUAL) {
                byColumn.put(columnRelation.column(), columnRelation.value());
            } else if (relation instanceof Relation.ColumnIn in
                    && !in.values().terms().isEmpty()) {
                var values = in.values().terms();
                byColumn.put(in.column(), values.get(values.size() - 1));
            }
        }
        return findIndexes(table, byColumn, variables);
    }

    /** Returns the variable index of each partition key column, or an empty list unless all of them are bind markers. */
    static List<Integer> findIndexes(CqlTable table, SortedMap<String, Term> byColumn, Variables variables) {
        var indexes = new ArrayList<Integer>();
        for (var column : table.partitionKey()) {
            if (byColumn.get(column.name()) instanceof Term.Marker marker) {
                indexes.add(variables.indexOf(marker));
            }
        }
        return indexes.size() == table.partitionKey().size() ? indexes : List.of();
    }
}
