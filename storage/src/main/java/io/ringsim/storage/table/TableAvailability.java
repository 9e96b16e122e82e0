package io.ringsim.storage.table;

import io.ringsim.data.TableId;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.sstable.SSTableId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The availability of a table. A table rejects requests once it is dropped, or quarantined because of a corrupt file.
 * During a refetch, which ends a quarantine, it rejects only reads. Thread-safe.
 */
public final class TableAvailability {
    private static final Logger LOG = LoggerFactory.getLogger(TableAvailability.class);

    private final TableId table;
    private final QuarantineMark mark;
    private final AtomicReference<@Nullable CorruptFileException> quarantineCause = new AtomicReference<>();
    private volatile boolean dropped;
    private volatile boolean truncated;
    private volatile Manifest.Refetch refetch;

    /** The SSTables that the latest refetch has set aside. A compaction or a stream may still be reading them. */
    private volatile List<SSTableId> setAside = List.of();

    TableAvailability(TableId table, QuarantineMark mark, Manifest.Refetch refetch) {
        this.refetch = refetch;
        this.table = table;
        this.mark = mark;
    }

    /**
     * Checks that the table accepts requests.
     *
     * @throws TableDroppedException if the table was dropped
     * @throws TableQuarantinedException if a file of the table is corrupt
     */
    public void check() throws IOException {
        if (dropped) {
            throw new TableDroppedException(table);
        }
        checkNotQuarantined();
    }

    /** Runs a task that reads rows, like {@link #runGuarded}. Throws like {@link #check}, and also during a refetch. */
    <T> T runRead(Io.Task<T> task) throws IOException {
        check();
        checkComplete();
        T result = runGuarded(task);
        checkComplete(); // a refetch may have emptied the table before the task began
        return result;
    }

    /** Throws {@link TableQuarantinedException} during a refetch. */
    public void checkComplete() throws IOException {
        if (isRefetching()) {
            throw new TableQuarantinedException(table, incompleteCause());
        }
    }

    private CorruptFileException incompleteCause() {
        return new CorruptFileException(
                mark.directory(),
                mark.directory() + ": corrupt SSTables were set aside, and their rows have not been fetched yet",
                "if no repair is running, run ringsim admin repair");
    }

    /** Returns the corruption for which the table rejects reads: that of its quarantine, or of its refetch. */
    public Optional<CorruptFileException> unreadableCause() {
        return quarantineCause().or(() -> isRefetching() ? Optional.of(incompleteCause()) : Optional.empty());
    }

    boolean isRefetching() {
        return refetch.isIncomplete();
    }

    /** Returns the id of the table's latest refetch, or 0 if it has had none. */
    public long refetchId() {
        return refetch.id();
    }

    void setRefetch(Manifest.Refetch next) {
        refetch = next;
    }

    /** Ends the quarantine, once the SSTables are no longer live. */
    void onSetAside(List<SSTableId> sstables) {
        setAside = sstables;
        quarantineCause.set(null);
    }

    /** Throws {@link TableQuarantinedException} if a file of the table is corrupt. */
    public void checkNotQuarantined() throws IOException {
        var corrupt = quarantineCause.get();
        if (corrupt != null) {
            throw new TableQuarantinedException(table, corrupt);
        }
    }

    Optional<CorruptFileException> quarantineCause() {
        return Optional.ofNullable(quarantineCause.get());
    }

    /** Quarantines the table, and persists the quarantine. Only the first cause is kept. */
    void quarantine(CorruptFileException corrupt) {
        boolean isSetAside = QuarantineMark.sstableOf(corrupt.path())
                .filter(setAside::contains)
                .isPresent();
        if (!isSetAside && quarantineCause.compareAndSet(null, corrupt)) {
            try {
                mark.write(corrupt);
            } catch (IOException writeFailure) {
                LOG.warn(
                        "could not persist the quarantine of table {}; after a restart it serves requests until the corruption is detected again: {}",
                        table,
                        writeFailure.getMessage());
            }
        }
    }

    /** Restores a quarantine from before the restart, if the file is still corrupt. */
    void restoreQuarantine() throws IOException {
        mark.verifyAndRemoveIfRepaired().ifPresent(this::quarantine);
    }

    /** Removes the persisted quarantine, after all data of the table has been deleted. */
    void clearQuarantineMark() throws IOException {
        mark.remove();
    }

    public boolean isDropped() {
        return dropped;
    }

    /** Returns whether this incarnation is dropped because its table was truncated. */
    public boolean isTruncated() {
        return truncated;
    }

    /** Records that the table continues in a later incarnation. */
    public void markTruncated() {
        truncated = true;
    }

    void drop() {
        dropped = true;
    }

    /** Runs a task on the table. Returns the fallback if the task fails and the table has been dropped meanwhile. */
    public <T> T runUnlessDropped(Io.Task<T> task, T fallback) throws IOException {
        try {
            return task.run();
        } catch (IOException failure) {
            if (dropped) {
                return fallback;
            }
            throw failure;
        }
    }

    /** Runs a task that reads the table's files, and quarantines the table if the task finds corruption. */
    @SuppressWarnings("PMD.PreserveStackTrace") // rethrows the unwrapped IOException
    public <T> T runGuarded(Io.Task<T> task) throws IOException {
        try {
            return task.run();
        } catch (CorruptFileException corrupt) {
            quarantine(corrupt);
            throw corrupt;
        } catch (UncheckedIOException wrapped) {
            if (wrapped.getCause() instanceof CorruptFileException corrupt) {
                quarantine(corrupt);
            }
            throw wrapped.getCause();
        }
    }
}
