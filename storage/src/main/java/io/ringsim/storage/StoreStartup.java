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
 * <p>One task performs both steps. A simulated disk charges its time only after the task, so that time is divided
 * between the steps in proportion to their disk work. The task's completion publishes the fields to the actor.
 */
final class StoreStartup {
    private final StartupLog log;
    private final Clock clock;
    private final DiskTime diskTime;
    private String tables = "";
    private String skipped = " of unknown tables skipped";
    private long tablesOpenedAt;
    private long tablesWork;
    private long totalWork;

    StoreStartup(StartupLog log, Clock clock, DiskTime diskTime) {
        this.log = log;
        this.clock = clock;
        this.diskTime = diskTime;
    }

    /** Called by the task, before the replay. */
    void tablesOpened(Tables opened) {
        long sstables =
                opened.all().stream().mapToLong(TableStore::sstableCount).sum();
        long quarantined = opened.all().stream()
                .filter(table -> table.quarantined().isPresent())
                .count();
        tables = Amounts.count(opened.all().size(), "table") + ", " + Amounts.count(sstables, "SSTable") + ", "
                + Amounts.bytes(opened.diskBytes()) + (quarantined == 0 ? "" : "; " + quarantined + " quarantined");
        skipped = quarantined == 0 ? skipped : " of quarantined or unknown tables kept for a later start";
        tablesOpenedAt = clock.nanos();
        tablesWork = diskTime.pendingNanos();
        if (tablesWork == 0) {
            log.ended(Step.TABLES, tables);
        }
    }

    /** Called by the task, at its end. */
    void taskEnded() {
        totalWork = diskTime.pendingNanos();
    }

    /** Called by the actor, when the store is open. */
    void opened(ReplayReport replay) {
        if (tablesWork > 0) {
            double share = (double) tablesWork / Math.max(tablesWork, totalWork);
            log.ended(Step.TABLES, tablesOpenedAt + (long) (share * (clock.nanos() - tablesOpenedAt)), tables);
        }
        log.ended(
                Step.COMMIT_LOG_REPLAY,
                Amounts.count(replay.segments(), "segment") + ", " + Amounts.count(replay.replayed(), "mutation")
                        + " replayed"
                        + ifAny(replay.alreadyFlushed(), "update", " already flushed")
                        + ifAny(replay.unknownTableUpdates(), "update", skipped)
                        + ifAny(replay.torn().size(), "unsynced tail", " skipped")
                        + ifAny(replay.corrupt().size(), "corrupt region", " skipped"));
    }

    private static String ifAny(long count, String noun, String rest) {
        return count == 0 ? "" : ", " + Amounts.count(count, noun) + rest;
    }
}
