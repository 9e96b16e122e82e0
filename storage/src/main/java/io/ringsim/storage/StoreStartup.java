package io.ringsim.storage;

import io.ringsim.data.Amounts;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.StartupLog;
import io.ringsim.spi.StartupLog.Step;
import io.ringsim.storage.commitlog.ReplayReport;
import io.ringsim.storage.disk.DiskTime;
import io.ringsim.storage.engine.Tables;
import io.ringsim.storage.table.TableStore;

/**
 * Reports the two start-up steps of a store: opening the tables, and replaying the commit log.
 *
 * <p>One disk task performs both steps. It calls {@link #onTablesOpened} between them and {@link #onTaskEnded} at its
 * end. The actor calls {@link #onStoreOpened} when it receives the task's result, which also makes the fields visible to
 * the actor's thread.
 *
 * <p>On a simulated disk, virtual time passes only after the whole task has run. That time is therefore divided between
 * the two steps in proportion to their disk work.
 */
final class StoreStartup {
    private final StartupLog log;
    private final Clock clock;
    private final DiskTime diskTime;
    private String tablesSummary = "";
    private String unknownTablesSuffix = " of unknown tables skipped";
    private long tablesOpenedAtNanos;
    private long tablesWorkNanos;
    private long totalWorkNanos;

    StoreStartup(StartupLog log, Clock clock, DiskTime diskTime) {
        this.log = log;
        this.clock = clock;
        this.diskTime = diskTime;
    }

    /** Records the end of the first step, and reports it at once if it took no simulated time. Called by the task. */
    void onTablesOpened(Tables tables) {
        long sstableCount =
                tables.all().stream().mapToLong(TableStore::sstableCount).sum();
        long quarantined = tables.all().stream()
                .filter(table -> table.quarantineCause().isPresent())
                .count();
        tablesSummary = Amounts.count(tables.all().size(), "table") + ", " + Amounts.count(sstableCount, "SSTable")
                + ", " + Amounts.bytes(tables.diskBytes())
                + (quarantined == 0 ? "" : "; " + quarantined + " quarantined");
        if (!tables.all().stream().allMatch(TableStore::acceptsReplay)) {
            unknownTablesSuffix = " of quarantined or unknown tables kept for a later start";
        }
        tablesOpenedAtNanos = clock.nanos();
        tablesWorkNanos = diskTime.pendingNanos();
        if (tablesWorkNanos == 0) {
            log.reportEnd(Step.TABLES, tablesSummary);
        }
    }

    /** Records the disk work of both steps. Called by the task, at its end. */
    void onTaskEnded() {
        totalWorkNanos = diskTime.pendingNanos();
    }

    /** Reports the steps that are not reported yet. Called by the actor, when the store is open. */
    void onStoreOpened(ReplayReport replay) {
        if (tablesWorkNanos > 0) {
            double share = (double) tablesWorkNanos / Math.max(tablesWorkNanos, totalWorkNanos);
            log.reportEnd(
                    Step.TABLES,
                    tablesOpenedAtNanos + (long) (share * (clock.nanos() - tablesOpenedAtNanos)),
                    tablesSummary);
        }
        log.reportEnd(
                Step.COMMIT_LOG_REPLAY,
                Amounts.count(replay.segments(), "segment") + ", " + Amounts.count(replay.replayed(), "mutation")
                        + " replayed"
                        + formatIfAny(replay.alreadyFlushed(), "update", " already flushed")
                        + formatIfAny(replay.unknownTableUpdates(), "update", unknownTablesSuffix)
                        + formatIfAny(replay.torn().size(), "unsynced tail", " skipped")
                        + formatIfAny(replay.corrupt().size(), "corrupt region", " skipped"));
    }

    private static String formatIfAny(long count, String noun, String suffix) {
        return count == 0 ? "" : ", " + Amounts.count(count, noun) + suffix;
    }
}
