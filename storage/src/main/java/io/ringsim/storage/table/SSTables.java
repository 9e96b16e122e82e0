package io.ringsim.storage.table;

import static java.util.Objects.requireNonNullElse;

import io.ringsim.data.TableMetadata;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.SSTableFiles;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The SSTables of one table on disk. The {@link Manifest} lists the live SSTables; all others are
 * {@link UnlistedFiles}.
 */
final class SSTables {
    private static final Logger LOG = LoggerFactory.getLogger(SSTables.class);

    private final Disk disk;
    private final String directory;
    private final String manifestName;
    private final UnlistedFiles unlisted;
    private final AtomicLong nextGeneration;

    /** The first generation that was issued after the latest manifest. */
    private long firstUnrecorded;

    /** The leftovers whose deletion the latest manifest has made durable. */
    private List<SSTableId> deletedIds = List.of();

    /** The listed SSTables whose files are intact, but belong to another SSTable. */
    private final List<SSTableId> foreignIds = new ArrayList<>();

    /** The SSTables that are not live, but that the manifest on disk may list because its replacement failed. */
    private final List<SSTableId> possiblyListedIds = new ArrayList<>();

    private final List<String> indexDirectories;
    private volatile Manifest manifest;

    private @Nullable CorruptFileException corruption;

    /** Whether {@link #manifest} is a substitute for a lost one, and has not been written yet. */
    private volatile boolean isManifestLost;

    private SSTables(Disk disk, String directory, String manifestName, Manifest manifest, List<String> fileNames) {
        this.indexDirectories = IndexDirectories.findAll(directory, fileNames);
        this.disk = disk;
        this.directory = directory;
        this.manifestName = manifestName;
        this.unlisted = new UnlistedFiles(disk, directory);
        this.manifest = manifest;
        this.nextGeneration = new AtomicLong(fileNames.stream()
                .flatMap(name -> SSTableId.ofAnyFile(name).stream())
                .mapToLong(id -> id.generation() + 1)
                .reduce(manifest.nextGeneration(), Math::max));
        this.firstUnrecorded = nextGeneration.get();
    }

    /**
     * Reads the manifest, or creates it in a new directory, and {@linkplain UnlistedFiles#tidy tidies} the directory. Changes
     * nothing in a directory that has lost a file.
     *
     * @param knownVersion the {@linkplain TableStore#version version} that the table is known to have reached, or 0
     */
    static SSTables open(TableContext context, String directory, long knownVersion) throws IOException {
        var disk = context.disk();
        var fileNames = disk.list(directory);
        var completeIds = SSTableFiles.completeIds(fileNames);
        var storedName = Manifest.namesIn(fileNames).stream().findFirst();
        var name = storedName.orElse(Manifest.NAME);
        var manifest = Manifest.EMPTY;
        try {
            if (storedName.isPresent()) {
                manifest = Manifest.readFile(
                        disk, directory + "/" + name, context.partitioner().minimum());
            } else if (knownVersion > 0 || !completeIds.isEmpty()) {
                throw missingFile(directory + "/" + name, "although the table had SSTables");
            }
        } catch (CorruptFileException lost) {
            var sstables = new SSTables(
                    disk,
                    directory,
                    Manifest.substituteName(name, context.nowSeconds()),
                    substitute(context, completeIds, knownVersion),
                    fileNames);
            sstables.corruption = lost;
            sstables.isManifestLost = true;
            return sstables;
        }

        var sstables = new SSTables(disk, directory, name, manifest, fileNames);
        if (completeIds.containsAll(manifest.sstables())) {
            if (storedName.isPresent()) {
                // The previous process may have ended between renaming the manifest and fsyncing the directory.
                // The manifest must be durable before the files that it does not list are deleted.
                disk.syncDirectory(directory);
            } else {
                manifest.prepare(disk, directory);
                Manifest.publish(disk, directory, name);
            }
            sstables.unlisted.tidy(manifest, fileNames, context.followsCleanStop());
        }
        return sstables;
    }

    /** Lists all SSTables of the directory. Some may be missing or outdated, so the table is incomplete everywhere. */
    private static Manifest substitute(TableContext context, List<SSTableId> completeIds, long knownVersion) {
        var minimum = context.partitioner().minimum();
        long next = Math.max(
                knownVersion, completeIds.isEmpty() ? 1 : completeIds.getLast().generation() + 1);
        var cause = new Loss.Cause(Loss.Kind.MANIFEST, next, Manifest.NO_DIGEST);
        var everything = List.of(new TokenRange(minimum, minimum));
        return Manifest.EMPTY
                .withSstables(completeIds)
                .withNextGeneration(next)
                .withIncomplete(IncompleteRanges.NONE.withLoss(cause, everything, context.nowSeconds()));
    }

    private static CorruptFileException missingFile(String path, String explanation) {
        return new CorruptFileException(
                path,
                0,
                "the file is missing, " + explanation,
                "put it back and restart, or " + CorruptFileException.REBUILD_TABLE);
    }

    /** Opens the listed SSTables, except those that turn out to be corrupt: see {@link #corruption}. */
    List<SSTableReader> openAll(TableMetadata table, Partitioner partitioner) throws IOException {
        var readers = new ArrayList<SSTableReader>();
        for (var id : manifest.sstables()) {
            try {
                var sstable = SSTableReader.open(disk, directory, id, table, partitioner);
                if (!manifest.lists(sstable)) {
                    sstable.release();
                    foreignIds.add(id);
                    throw missingFile(sstable.toString(), "and another SSTable has its name");
                }
                sstable.setOldCopy(manifest.oldCopyOf(id));
                readers.add(sstable);
            } catch (CorruptFileException corrupt) {
                corruption = requireNonNullElse(corruption, corrupt);
            } catch (NoSuchFileException missing) {
                corruption = requireNonNullElse(
                        corruption, missingFile(missing.getFile(), "although the manifest lists its SSTable"));
            } catch (IOException failure) {
                readers.forEach(SSTableReader::release);
                throw failure;
            }
        }
        return readers;
    }

    /** Returns the first corruption that was found when the table was opened. */
    Optional<CorruptFileException> corruption() {
        return Optional.ofNullable(corruption);
    }

    boolean isForeign(SSTableId id) {
        return foreignIds.contains(id);
    }

    UnlistedFiles unlisted() {
        return unlisted;
    }

    boolean isManifestLost() {
        return isManifestLost;
    }

    Manifest currentManifest() {
        return manifest;
    }

    /** Returns whether the manifest on disk may list SSTables that are not live, because its replacement failed. */
    synchronized boolean mayListOthers() {
        return !possiblyListedIds.isEmpty();
    }

    synchronized boolean hasUnrecordedIds() {
        return nextGeneration.get() > firstUnrecorded;
    }

    SSTableId nextId() {
        return new SSTableId(nextGeneration.getAndIncrement());
    }

    /** Returns the id for a new SSTable of the table, which a start will know as a leftover unless a manifest lists it. */
    SSTableId reserveId() throws IOException {
        var id = nextId();
        if (id.generation() >= manifest.nextGeneration() && !manifest.reserves(id)) {
            replace(List.of(), List.of(), UnaryOperator.identity());
        }
        return id;
    }

    /** Links SSTables of another directory under new ids, and opens them. Leaves no link if it fails. */
    List<SSTableReader> linkFrom(String source, List<SSTableId> sourceIds, TableMetadata table, Partitioner partitioner)
            throws IOException {
        var ids = new ArrayList<SSTableId>();
        var readers = new ArrayList<SSTableReader>();
        try {
            for (var sourceId : sourceIds) {
                ids.add(reserveId());
                SSTableFiles.link(disk, source, sourceId, directory, ids.getLast());
            }
            disk.syncDirectory(directory);
            for (var id : ids) {
                readers.add(SSTableReader.open(disk, directory, id, table, partitioner));
            }
            return readers;
        } catch (IOException failure) {
            readers.forEach(SSTableReader::release);
            ids.forEach(this::delete);
            throw failure;
        }
    }

    /** Issues no generation below the given one, because a returned manifest has used them. */
    synchronized void skipTo(long generation) {
        if (nextGeneration.getAndAccumulate(generation, Math::max) < generation) {
            firstUnrecorded = generation;
        }
    }

    /** Returns the directories of secondary indexes that existed when the table was opened. */
    List<String> indexDirectories() {
        return indexDirectories;
    }

    String directory() {
        return directory;
    }

    /**
     * Replaces SSTables in the manifest, atomically and durably. If this method throws, {@link #currentManifest} is unchanged,
     * and the caller must pass the added SSTables to {@link #abandon}.
     */
    synchronized void replace(
            Collection<SSTableReader> removed, Collection<SSTableReader> added, UnaryOperator<Manifest> change)
            throws IOException {
        for (var sstable : added) {
            Assertion.LISTED_SSTABLES_ARE_DURABLE.require(!sstable.isUnsynced(), "%s is unsynced", sstable);
        }
        long firstUnused = nextGeneration.get();
        var leftovers = new TreeSet<>(manifest.leftovers());
        deletedIds.forEach(leftovers::remove);
        var deleted = new ArrayList<>(leftovers);
        if (!deleted.isEmpty()) {
            deleted.removeAll(UnlistedFiles.idsIn(disk.list(directory)));
        }
        LongStream.range(firstUnrecorded, firstUnused).mapToObj(SSTableId::new).forEach(leftovers::add);

        var next = change.apply(manifest.withLeftovers(leftovers).withReplaced(ids(removed), added))
                .withNextGeneration(firstUnused);
        next.prepare(disk, directory);
        try {
            Manifest.publish(disk, directory, manifestName);
        } catch (IOException | AssertionFailedException failure) {
            ids(added).stream().filter(id -> !manifest.incomplete().hasLost(id)).forEach(possiblyListedIds::add);
            throw failure;
        }
        manifest = next;
        firstUnrecorded = firstUnused;
        deletedIds = deleted;
        isManifestLost = false;
        possiblyListedIds.forEach(this::delete);
        possiblyListedIds.clear();
    }

    /**
     * Releases an SSTable that did not become live, and deletes its files. If the manifest on disk may list the
     * SSTable, the files remain until the next manifest is durable. Those of a returned SSTable always remain.
     */
    synchronized void abandon(SSTableReader sstable) {
        if (!possiblyListedIds.contains(sstable.id()) && !manifest.incomplete().hasLost(sstable.id())) {
            markObsolete(sstable);
        }
        sstable.release();
    }

    /** Marks an SSTable for deletion after its last release. */
    void markObsolete(SSTableReader sstable) {
        boolean isListed = currentManifest().sstables().contains(sstable.id());
        if (Assertion.LISTED_SSTABLES_ARE_KEPT.check(!isListed, "%s is still listed", sstable)) {
            sstable.markObsolete();
        }
    }

    /** Deletes an SSTable that is not open. A failure is only logged. */
    void delete(SSTableId id) {
        try {
            SSTableFiles.delete(disk, directory, id, List.of(Component.values()));
        } catch (IOException failure) {
            LOG.warn(
                    "could not delete SSTable {} in {}; its files remain until the next startup: {}",
                    id,
                    directory,
                    failure.getMessage());
        }
    }

    private static List<SSTableId> ids(Collection<SSTableReader> readers) {
        return readers.stream().map(SSTableReader::id).toList();
    }
}
