package io.ringsim.storage.table;

import static io.ringsim.storage.table.IncompleteRanges.intersection;

import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableVerifier;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Undoes each {@link Loss} whose file an operator has put back. A file is used only in the ranges of its loss. No tombstone
 * has been purged there, whereas elsewhere the file could revive deleted rows. Runs on the compaction queue after a start.
 */
record ReturnedFiles(TableStore store, TableContext context, SSTables sstables) {
    private static final Logger LOG = LoggerFactory.getLogger(ReturnedFiles.class);

    /** Uses the returned files. Can be repeated after a failure or a crash. */
    void useAll() throws IOException {
        var fileNames = context.disk().list(sstables.directory());
        for (var name : Manifest.namesIn(fileNames).stream().skip(1).toList()) {
            for (var loss : store.incomplete().lossesOf(Loss.Kind.MANIFEST)) {
                warnIfCorrupt(() -> useManifest(sstables.directory() + "/" + name, loss));
            }
            sstables.unlisted().moveAside(name);
        }
        var present = UnlistedFiles.idsIn(fileNames);
        for (var loss : store.incomplete().lossesOf(Loss.Kind.SSTABLE)) {
            if (present.contains(loss.cause().sstable())) {
                warnIfCorrupt(() -> useSSTable(loss));
            }
        }
        if (store.incomplete().losses().isEmpty()) {
            sstables.unlisted().deleteLinkedAside();
        }
    }

    private void warnIfCorrupt(TableStore.Step use) throws IOException {
        try {
            use.run();
        } catch (CorruptFileException unusable) {
            LOG.warn("{} stays incomplete, and cannot use {}", store.table().id(), unusable.finding());
        }
    }

    /** Replaces the loss of a manifest with the losses that it names, and with those of its SSTables that are not live. */
    private void useManifest(String path, Loss loss) throws IOException {
        var returned =
                Manifest.readFile(context.disk(), path, store.partitioner().minimum());
        var current = sstables.currentManifest();
        long firstNew = loss.cause().generation();
        boolean listsOlderSSTables = store.liveSSTables().stream()
                .allMatch(live -> live.id().generation() >= firstNew || returned.lists(live));
        boolean sharesGenerations = returned.sstables().stream()
                .anyMatch(
                        id -> id.generation() >= firstNew && current.sstables().contains(id));
        if (returned.nextGeneration() < firstNew || !listsOlderSSTables || sharesGenerations) {
            throw notTheLostFile(path);
        }
        sstables.skipTo(returned.nextGeneration());
        store.changeIncomplete(old -> withLossesOf(returned, old, old.rangesOf(loss.cause())));
        undo(loss, path);
    }

    private IncompleteRanges withLossesOf(Manifest returned, IncompleteRanges old, List<TokenRange> ranges) {
        long now = store.nowSeconds();
        var next = old;
        for (var earlier : returned.incomplete().losses()) {
            next = next.withLoss(earlier.cause(), intersection(earlier.ranges(), ranges), now);
        }
        for (var id : returned.sstables()) {
            var unneeded = returned.unneededIn(id);
            // The substitute has made the old copy of a live SSTable live too, which only a fill corrects.
            next = sstables.currentManifest().sstables().contains(id)
                    ? next.withLoss(intersection(unneeded, ranges), now)
                    : next.withLoss(returned.causeOf(id), TokenRange.difference(ranges, unneeded), now);
        }
        return next;
    }

    private void useSSTable(Loss loss) throws IOException {
        var id = loss.cause().sstable();
        if (!sstables.currentManifest().sstables().contains(id)) {
            sstables.unlisted().linkBack(id);
            var problems = SSTableVerifier.verify(context.disk(), sstables.directory(), id);
            if (!problems.isEmpty()) {
                throw problems.getFirst();
            }
            var returned =
                    SSTableReader.open(context.disk(), sstables.directory(), id, store.table(), store.partitioner());
            var added = lostPartOf(returned, loss);
            store.publish(List.of(), added, () -> store.tracker().addReturned(loss, added, store.availability()));
            if (!added.contains(returned)) {
                undo(loss, returned.toString());
                sstables.unlisted().moveAside(id, context.disk().list(sstables.directory()));
            }
        }
        for (var live : store.liveSSTables()) { // also after a crash between its listing and this step
            if (live.id().equals(id)) {
                undo(loss, live.toString());
            }
        }
    }

    /** Returns the SSTable if all its keys are lost. Otherwise releases it, and returns a copy of the lost ones, if it has any. */
    private List<SSTableReader> lostPartOf(SSTableReader returned, Loss loss) throws IOException {
        boolean isWhole = false;
        try {
            if (!loss.cause().matches(returned)) {
                throw notTheLostFile(returned.toString());
            }
            var part = Selection.Part.of(returned, loss.ranges());
            isWhole = part.filter(Selection.Part::whole).isPresent();
            if (part.isEmpty()) {
                return List.of();
            }
            return List.of(isWhole ? returned : store.availability().runGuarded(() -> copy(returned, loss.ranges())));
        } finally {
            if (!isWhole) {
                returned.release();
            }
        }
    }

    private SSTableReader copy(SSTableReader returned, List<TokenRange> ranges) throws IOException {
        try (var writer = store.newSSTable(returned.stats().partitions())) {
            for (var partitions = returned.scan(ranges); partitions.hasNext(); ) {
                writer.append(partitions.next());
            }
            return writer.finish(returned.stats().origin());
        }
    }

    private void undo(Loss loss, String path) throws IOException {
        store.undo(loss.cause(), loss.ranges());
        LOG.info("{} is back, which undoes its loss", path);
    }

    private static CorruptFileException notTheLostFile(String path) {
        return new CorruptFileException(
                path, path + ": the file is intact, but is not the one that was lost", "put the right file back");
    }
}
