package io.ringsim.storage.table;

import io.ringsim.data.Amounts;
import io.ringsim.probe.Probe;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableVerifier;
import io.ringsim.storage.sstable.Scrubber;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the quarantine of a table. Replaces each corrupt SSTable with its readable partitions, and records the tokens of the
 * others as {@link IncompleteRanges} in the same manifest. Runs on the compaction queue, between the steps of compactions.
 */
public final class Salvage {
    private static final Logger LOG = LoggerFactory.getLogger(Salvage.class);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private final TableStore store;
    private final TableContext context;
    private final SSTables sstables;

    /** Whether the files that were put back before this start are still to be used. */
    private volatile boolean mayHaveReturnedFiles;

    Salvage(TableStore store, TableContext context, SSTables sstables) {
        this.store = store;
        this.context = context;
        this.sstables = sstables;
    }

    /** Replaces a lost manifest at once, so that a starting store can replay its commit log, and starts the rest. */
    void onStoreOpened() {
        try {
            replaceLostManifest();
        } catch (IOException failure) {
            context.work().recordFailure(failure); // the salvage repeats the step
        }
        mayHaveReturnedFiles = !store.incomplete().losses().isEmpty();
        if (store.quarantineCause().isPresent() || mayHaveReturnedFiles) {
            maybeStart();
        }
    }

    /** Salvages the table in the background, if the store salvages, until it succeeds. */
    void maybeStart() {
        if (context.salvage().hasStarted()) {
            startAfter(Duration.ZERO);
        }
    }

    private void startAfter(Duration delay) {
        context.io()
                .runAfter(
                        delay, Io.TaskQueue.COMPACTION, () -> run(any -> false), Io.Outcome.of(any -> {}, this::retry));
    }

    private void retry(IOException reason) {
        LOG.warn(
                "could not salvage {}, will retry in a minute: {}",
                store.table().id(),
                reason.getMessage());
        startAfter(RETRY_DELAY);
    }

    /** Verifies all SSTables, and salvages the corrupt ones, if the store salvages. Completes with 0. */
    public void scrub(Io.Outcome<? super Long> outcome) {
        context.io().run(Io.TaskQueue.COMPACTION, () -> context.salvage().isEnabled() ? run(any -> true) : 0L, outcome);
    }

    /** Verifies one SSTable in the background, and salvages it if it is corrupt. Does nothing unless the store salvages. */
    public void maybeVerify(SSTableId sstable) {
        if (context.salvage().hasStarted()) {
            context.io()
                    .run(Io.TaskQueue.COMPACTION, () -> run(sstable::equals), Io.Outcome.of(any -> {}, this::retry));
        }
    }

    private long run(Predicate<SSTableId> isSelected) throws IOException {
        return store.availability().runUnlessDropped(() -> salvageSuspects(isSelected), /* fallback= */ 0L);
    }

    private long salvageSuspects(Predicate<SSTableId> isSelected) throws IOException {
        store.checkOpen();
        var cause = store.quarantineCause();
        var named = cause.flatMap(corrupt -> QuarantineMark.sstableOf(corrupt.path()));
        replaceLostManifest();
        context.salvage().passOnLosses(store);
        if (mayHaveReturnedFiles) {
            var lostBefore = store.incomplete().lostRanges();
            new ReturnedFiles(store, context, sstables).useAll();
            context.salvage().passOnReturn(store, lostBefore);
            mayHaveReturnedFiles = false;
        }
        for (var id : sstables.currentManifest().sstables()) {
            boolean isSuspect = isSelected.test(id) || named.map(id::equals).orElse(cause.isPresent());
            if (isSuspect || findLive(id).isEmpty()) {
                salvageIfCorrupt(id);
            }
        }
        context.salvage().passOnLosses(store);
        if (cause.isPresent()) {
            store.availability().endQuarantine();
            store.indexes().buildMissing();
        }
        return 0;
    }

    /** Forgets the losses of a node-local table outside the ranges, and deletes its corrupt files if none remains. */
    void keepLossesIn(List<TokenRange> ranges) throws IOException {
        var current = store.incomplete();
        var kept = current.withOnlyLosses().without(TokenRange.difference(store.wholeRing(), ranges));
        if (!kept.equals(current)) {
            store.changeIncomplete(any -> kept);
        }
        if (kept.losses().isEmpty()) {
            sstables.unlisted().deleteLinkedAside();
        }
    }

    private void replaceLostManifest() throws IOException {
        if (sstables.isManifestLost()) {
            store.changeIncomplete(UnaryOperator.identity());
            LOG.warn(
                    "{} has lost its manifest or its directory, and is incomplete everywhere",
                    store.table().id());
        }
    }

    /** Returns the reader of a listed SSTable, or none if it could not be opened. */
    private List<SSTableReader> findLive(SSTableId id) {
        synchronized (store.tracker()) { // a flush lists its SSTable before the view has it
            return store.view().sstables().stream()
                    .filter(live -> live.id().equals(id))
                    .toList();
        }
    }

    private void salvageIfCorrupt(SSTableId id) throws IOException {
        var live = findLive(id);
        var problems = SSTableVerifier.verify(context.disk(), sstables.directory(), id);
        if (problems.isEmpty() && !live.isEmpty()) {
            return;
        }
        try (var scrubber = new Scrubber(context.disk(), sstables.directory(), id, store.table(), store.partitioner());
                var writer = store.newSSTable(scrubber.expectedPartitions())) {
            var lost = sstables.isForeign(id) ? store.wholeRing() : scrubber.copyTo(writer);
            if (!lost.isEmpty()) {
                sstables.unlisted().linkAside(id);
            }
            var origin = live.isEmpty()
                    ? SSTableOrigin.NONE
                    : live.getFirst().stats().origin();
            var copy = writer.partitions() == 0 ? List.<SSTableReader>of() : List.of(writer.finish(origin));
            store.publish(live, copy, () -> store.tracker().replaceCorrupt(id, live, copy, lost, store.availability()));
            store.availability().onSalvaged(id);
            if (live.isEmpty()) {
                store.indexes().detach(id);
                sstables.delete(id);
            }
            Probe.SSTABLE_SALVAGED.reach();
            LOG.warn(
                    "salvaged {} of the corrupt SSTable {} of {}, and lost {}; check the disk: {}",
                    Amounts.count(writer.partitions(), "partition"),
                    id,
                    store.table().id(),
                    Amounts.count(lost.size(), "token range"),
                    problems.isEmpty()
                            ? "another SSTable has its name"
                            : problems.stream()
                                    .map(CorruptFileException::finding)
                                    .toList());
        }
    }
}
