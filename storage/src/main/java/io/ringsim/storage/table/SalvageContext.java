package io.ringsim.storage.table;

import static java.util.Objects.requireNonNull;

import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The state that the {@linkplain Salvage salvages} of all tables of a store share. Thread-safe. */
public final class SalvageContext {
    private final boolean isEnabled;
    private final AtomicLong hintLosses = new AtomicLong();
    private volatile @Nullable Collection<TableStore> tables;

    /** Creates the context of a store, which salvages nothing before {@link #start}, and never unless it is enabled. */
    public SalvageContext(boolean isEnabled) {
        this.isEnabled = isEnabled;
    }

    /** Returns whether the store salvages corrupt SSTables. Otherwise their tables stay quarantined. */
    public boolean isEnabled() {
        return isEnabled;
    }

    /** Returns whether a salvage can run: it is enabled, and all tables are open. */
    boolean hasStarted() {
        return tables != null;
    }

    /**
     * Starts to salvage, if that is enabled. A node calls this once, before the replay; an inspection of its files does not.
     * Blocks on the disk.
     *
     * @param allTables a live view of the store's tables
     */
    public void start(Collection<TableStore> allTables) {
        if (isEnabled) {
            tables = allTables;
            allTables.forEach(table -> table.salvage().onStoreOpened());
        }
    }

    /** Returns how often the store has lost hints since it was opened. */
    public long hintLosses() {
        return hintLosses.get();
    }

    /**
     * Passes on the losses of a node-local table, which no repair fills. A replica that has forgotten its Paxos votes must
     * not vote again, so their tokens become incomplete in every table with several replicas. The only replica has no vote
     * that another one relies on. A batchlog entry has a second replica.
     */
    void passOnLosses(TableStore table) throws IOException {
        var id = table.table().id();
        var incomplete = table.incomplete();
        if (!LocalStore.isSystemTable(id) || incomplete.losses().isEmpty()) {
            return;
        }
        var unfilled = new ArrayList<TokenRange>();
        if (id.equals(LocalStore.HINTS.id())) {
            hintLosses.incrementAndGet();
        } else if (id.equals(LocalStore.PAXOS.id())) {
            for (var other : requireNonNull(tables)) {
                if (!incomplete.ranges().isEmpty() && hasSeveralReplicas(other)) {
                    other.markIncomplete(Loss.Cause.PAXOS_STATE, incomplete.ranges());
                }
                unfilled.addAll(other.incomplete().rangesOf(Loss.Cause.PAXOS_STATE));
            }
        }
        table.salvage().keepLossesIn(TokenRange.normalise(unfilled));
    }

    private static boolean hasSeveralReplicas(TableStore table) {
        return !LocalStore.isSystemTable(table.table().id())
                && !table.purgeBounds().replication().hasOneReplica();
    }

    /** Undoes the loss of Paxos state in the other tables, where files have returned to the Paxos table. */
    void passOnReturn(TableStore table, List<TokenRange> lostBefore) throws IOException {
        var undone = TokenRange.difference(lostBefore, table.incomplete().lostRanges());
        if (table.table().id().equals(LocalStore.PAXOS.id()) && !undone.isEmpty()) {
            for (var other : requireNonNull(tables)) {
                other.undo(Loss.Cause.PAXOS_STATE, undone);
            }
        }
    }
}
