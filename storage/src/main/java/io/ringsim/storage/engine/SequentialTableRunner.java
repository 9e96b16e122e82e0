package io.ringsim.storage.engine;

import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableStore;
import java.util.List;

/** Runs an asynchronous operation on several tables, one table at a time. */
final class SequentialTableRunner {
    /** An asynchronous operation on one table, whose result is a number of bytes. */
    interface TableOperation {
        void on(TableStore table, Io.Outcome<Long> next);
    }

    private SequentialTableRunner() {}

    /** Runs the operation on each table, and completes with the sum of the results or with the first failure. */
    static void run(List<TableStore> tables, TableOperation operation, Io.Outcome<? super Long> then) {
        run(tables, 0, 0, operation, then);
    }

    private static void run(
            List<TableStore> tables, int next, long bytes, TableOperation operation, Io.Outcome<? super Long> then) {
        if (next == tables.size()) {
            then.succeeded(bytes);
            return;
        }
        operation.on(
                tables.get(next),
                Io.Outcome.of(tableBytes -> run(tables, next + 1, bytes + tableBytes, operation, then), then::failed));
    }
}
