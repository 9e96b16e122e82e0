package io.ringsim.storage.table;

import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The availability of a table. A table rejects requests once it is dropped, or quarantined because of a corrupt file.
 * A {@link Salvage} ends the quarantine; the table then rejects only the reads of its {@link IncompleteRanges}. Thread-safe.
 */
public final class TableAvailability {
    private static final Logger LOG = LoggerFactory.getLogger(TableAvailability.class);
    private static final int CAUSES_SHOWN = 3;

    /** The incomplete ranges that repairs may read, as long as the table loses no more data. */
    private record Admitted(long lossId, List<TokenRange> ranges) {}

    private final TableStore store;
    private final SalvageContext salvage;
    private final TableId table;
    private final QuarantineMark mark;
    private final AtomicReference<@Nullable CorruptFileException> quarantineCause = new AtomicReference<>();
    private volatile boolean dropped;
    private volatile boolean truncated;
    private volatile Admitted admitted = new Admitted(/* lossId= */ 0, List.of());

    /** The SSTables that a salvage has replaced. A compaction or a stream may still be reading them. */
    private final Set<SSTableId> salvaged = new ConcurrentSkipListSet<>();

    TableAvailability(TableStore store, SalvageContext salvage, QuarantineMark mark) {
        this.store = store;
        this.salvage = salvage;
        this.table = store.table().id();
        this.mark = mark;
    }

    /**
     * Checks that the table accepts requests.
     *
     * @throws TableDroppedException if the table was dropped
     * @throws TableQuarantinedException if a file of the table is corrupt
     */
    public void check() throws IOException {
        checkNotDropped();
        checkNotQuarantined();
    }

    void checkNotDropped() throws TableDroppedException {
        if (dropped) {
            throw new TableDroppedException(table);
        }
    }

    /** Runs a task that reads rows, like {@link #runGuarded}. Throws like {@link #check}, and if the completeness check does. */
    <T> T runRead(TableStore.Step checkComplete, Io.Task<T> task) throws IOException {
        check();
        checkComplete.run();
        T result = runGuarded(task);
        checkComplete.run(); // a salvage may have replaced an SSTable before the task began
        return result;
    }

    /** Throws if the table has lost data of the token. */
    public void checkComplete(Token token) throws CorruptFileException {
        var incomplete = store.incomplete();
        if (incomplete.contains(token)) {
            throw incompleteFailure(incomplete.ranges());
        }
    }

    /** Throws if the table has lost data in the ranges. */
    void checkComplete(List<TokenRange> ranges) throws CorruptFileException {
        checkEmpty(store.incomplete().within(ranges));
    }

    /** Throws if the table has lost data in a part of the ranges that no repair has begun to fill. */
    void checkAdmitted(IncompleteRanges incomplete, List<TokenRange> ranges) throws CorruptFileException {
        checkEmpty(TokenRange.difference(incomplete.within(ranges), admitted(incomplete)));
    }

    private void checkEmpty(List<TokenRange> incomplete) throws CorruptFileException {
        if (!incomplete.isEmpty()) {
            throw incompleteFailure(incomplete);
        }
    }

    CorruptFileException incompleteFailure(List<TokenRange> ranges) {
        return new CorruptFileException(
                mark.directory(),
                "table " + table + " lacks data in " + Amounts.count(ranges.size(), "token range") + ", because of "
                        + describeLosses(),
                "run ringsim admin repair once all replicas are up, replaced or removed, or a cleanup for ranges that the"
                        + " node no longer owns. If too few replicas are complete, restore the files, or accept the loss"
                        + " by a repair with force");
    }

    private String describeLosses() {
        var causes = store.incomplete().losses().stream()
                .map(loss -> loss.cause().describe(mark.directory()))
                .toList();
        var more = causes.size() > CAUSES_SHOWN ? " and " + (causes.size() - CAUSES_SHOWN) + " more" : "";
        return causes.stream().limit(CAUSES_SHOWN).collect(Collectors.joining(", ", "", more));
    }

    List<TokenRange> admitted(IncompleteRanges incomplete) {
        var latest = admitted;
        return latest.lossId() == incomplete.lossId() ? latest.ranges() : List.of();
    }

    void admit(IncompleteRanges incomplete, List<TokenRange> ranges) {
        admitted = new Admitted(incomplete.lossId(), IncompleteRanges.union(admitted(incomplete), ranges));
    }

    /** Returns the parts of the ranges in which the table has lost data, normalised. */
    public List<TokenRange> incompleteIn(List<TokenRange> ranges) {
        return store.incomplete().within(ranges);
    }

    /** Returns why the table rejects reads in some of the ranges, with the remedy, or empty if it is complete in them. */
    public Optional<String> incompleteReason(List<TokenRange> ranges) {
        return Optional.of(store.incomplete().within(ranges))
                .filter(lost -> !lost.isEmpty())
                .map(lost -> incompleteFailure(lost).getMessage());
    }

    /** Returns the id of the table's latest loss of data, or 0 if it has had none. */
    public long lossId() {
        return store.incomplete().lossId();
    }

    void onSalvaged(SSTableId sstable) {
        salvaged.add(sstable);
    }

    /** Throws if a salvage has replaced the SSTable, so that a compaction must not. */
    void checkNotSalvaged(SSTableReader sstable) throws CorruptFileException {
        if (salvaged.contains(sstable.id())) {
            throw new CorruptFileException(
                    sstable.toString(), sstable + " was corrupt, and has been salvaged", "repeat the operation");
        }
    }

    /** Ends the quarantine, also on disk, once the corrupt files are no longer live. */
    void endQuarantine() throws IOException {
        mark.remove();
        quarantineCause.set(null);
    }

    /** Returns why the table is quarantined and what ends that, or empty if it is not quarantined. */
    public Optional<String> quarantineReason() {
        return quarantineCause().map(this::describe);
    }

    private String describe(CorruptFileException corrupt) {
        return salvage.isEnabled()
                ? corrupt.finding() + "; the node is salvaging its readable partitions"
                : String.valueOf(corrupt.getMessage());
    }

    /** Throws {@link TableQuarantinedException} if a file of the table is corrupt. */
    public void checkNotQuarantined() throws IOException {
        var corrupt = quarantineCause.get();
        if (corrupt != null) {
            throw new TableQuarantinedException(table, describe(corrupt), corrupt);
        }
    }

    Optional<CorruptFileException> quarantineCause() {
        return Optional.ofNullable(quarantineCause.get());
    }

    /** Quarantines the table, persists the quarantine, and starts the salvage. Only the first cause is kept. */
    void quarantine(CorruptFileException corrupt) {
        boolean isSalvaged = QuarantineMark.sstableOf(corrupt.path())
                .filter(salvaged::contains)
                .isPresent();
        if (!isSalvaged && quarantineCause.compareAndSet(null, corrupt)) {
            try {
                mark.write(corrupt);
            } catch (IOException writeFailure) {
                LOG.warn(
                        "could not persist the quarantine of table {}; after a restart it serves requests until the corruption is detected again: {}",
                        table,
                        writeFailure.getMessage());
            }
            store.salvage().maybeStart();
        }
    }

    /** Restores a quarantine from before the restart, if the file is still corrupt. */
    void restoreQuarantine() throws IOException {
        mark.verifyAndRemoveIfRepaired().ifPresent(this::quarantine);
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
