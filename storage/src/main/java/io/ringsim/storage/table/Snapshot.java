package io.ringsim.storage.table;

import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.util.List;

/** A {@link View} that holds references to its SSTables until it is closed. */
final class Snapshot implements AutoCloseable {
    private final View view;

    private Snapshot(View view) {
        this.view = view;
    }

    /** Acquires references to all the SSTables. Returns false, and holds none, if any is already released. */
    static boolean tryAcquire(List<SSTableReader> sstables) {
        for (int i = 0; i < sstables.size(); i++) {
            if (!sstables.get(i).tryAcquire()) {
                sstables.subList(0, i).forEach(SSTableReader::release);
                return false;
            }
        }
        return true;
    }

    /**
     * Returns a snapshot of the table's current view.
     *
     * @throws IOException if the table is closed
     */
    static Snapshot of(TableStore table) throws IOException {
        while (true) {
            var view = table.view();
            if (tryAcquire(view.sstables())) {
                return new Snapshot(view);
            }
            // An SSTable of the view has been released. Either it was replaced, so retry, or the table was closed.
            table.checkOpen();
        }
    }

    List<Memtable> memtables() {
        return view.memtables();
    }

    /** Returns the SSTables by descending maximum timestamp. */
    List<SSTableReader> sstables() {
        return view.sstables();
    }

    @Override
    public void close() {
        view.sstables().forEach(SSTableReader::release);
    }
}
