package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.file.RequestRates;
import io.ringsim.input.BadInputException;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.setup.TableTraffic;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;

/**
 * The client traffic that {@code plan} adds to the simulated ring. The components are the values of {@code --reads},
 * {@code --writes} and {@code --row}, and empty for an absent option.
 */
record ClientTraffic(String reads, String writes, String row) {
    /**
     * Returns the keyspaces with the traffic of {@code --reads} and {@code --writes}. The traffic is divided among the
     * size-only tables, which model a data size but store no rows, in proportion to their sizes.
     */
    List<KeyspaceSpec> applyTo(List<KeyspaceSpec> keyspaces) {
        if (reads.isEmpty() && writes.isEmpty()) {
            if (!row.isEmpty()) {
                throw BadInputException.in("--row", "there is no traffic", "add --reads or --writes");
            }
            return keyspaces;
        }

        var tables = keyspaces.stream()
                .flatMap(keyspace -> keyspace.tables().stream())
                .toList();
        String option = reads.isEmpty() ? "--writes" : "--reads";
        if (tables.isEmpty()
                || !tables.stream().allMatch(table -> table.traffic().isIdle())) {
            throw BadInputException.in(
                    option,
                    "the scenario has its own traffic, or no size-only table",
                    "omit the option, and use reads: and writes: in the scenario");
        }

        var readRate = Arguments.read("--reads", reads.isEmpty() ? "0/s" : reads, RequestRates::parse);
        var writeRate = Arguments.read("--writes", writes.isEmpty() ? "0/s" : writes, RequestRates::parse);
        int rowBytes = row.isEmpty()
                ? TableTraffic.NONE.rowBytes()
                : Arguments.read("--row", row, RequestRates::parseRowBytes);
        // Each size is increased by one byte, so that the tables get equal shares if all of them are empty.
        double totalBytes =
                tables.stream().mapToDouble(table -> table.dataPerNode() + 1.0).sum();
        UnaryOperator<KeyspaceSpec.Table> addTraffic = table -> {
            DoubleUnaryOperator share = rate -> rate * (table.dataPerNode() + 1.0) / totalBytes;
            return table.withTraffic(
                    new TableTraffic(readRate.map(share), writeRate.map(share), rowBytes, TableTraffic.NONE.level()));
        };
        return keyspaces.stream()
                .map(keyspace -> keyspace.mapTables(addTraffic))
                .toList();
    }
}
