package io.ringsim.storage.table;

import io.ringsim.data.TableId;
import io.ringsim.storage.disk.CorruptFileException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The availability of a table. A table rejects requests once it is dropped, or quarantined because of a corrupt file.
 * Thread-safe.
 */
public final class TableAvailability {
    private static final Logger LOG = LoggerFactory.getLogger(TableAvailability.class);

    private final TableId table;
    private final QuarantineMark mark;
    private final AtomicReference<@Nullable CorruptFileException> quarantineCause = new AtomicReference<>();
    private volatile boolean dropped;
    private volatile boolean truncated;

    TableAvailability(TableId table, QuarantineMark mark) {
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
        if (quarantineCause.compareAndSet(null, corrupt)) {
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
