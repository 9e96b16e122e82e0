package io.ringsim.storage.engine;

import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableStore;
import java.util.List;

/** Runs an asynchronous operation on several tables, one table at a time. */
final class SequentialTableRunner {
    /** An asynchronous operation on one table, whose result is a number of bytes. */
    interface TableOperation {
        void start(TableStore table, Io.Outcome<Long> then);
    }

    private SequentialTableRunner() {}

    /** Runs the operation on each table, and completes with the sum of the results or with the first failure. */
    static void run(List<TableStore> tables, TableOperation operation, Io.Outcome<? super Long> then) {
        run(tables, /* index= */ 0, /* totalBytes= */ 0, operation, then);
    }

    private static void run(
            List<TableStore> tables,
            int index,
            long totalBytes,
            TableOperation operation,
            Io.Outcome<? super Long> then) {
        if (index == tables.size()) {
            then.succeeded(totalBytes);
            return;
        }
        operation.start(
                tables.get(index),
                Io.Outcome.of(
                        tableBytes -> run(tables, index + 1, totalBytes + tableBytes, operation, then), then::failed));
    }
}
