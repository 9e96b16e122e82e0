package io.ringsim.storage.table;

import static java.util.Objects.requireNonNullElse;

import io.ringsim.data.TableMetadata;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.commitlog.CommitLogPosition;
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
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The SSTables of one table on disk. The {@link Manifest} lists the live SSTables; all other SSTable files are
 * left over from unfinished or replaced SSTables, and are deleted when the table is opened.
 */
final class SSTables {
    private static final Logger LOG = LoggerFactory.getLogger(SSTables.class);

    /** The subdirectory for the corrupt SSTables whose lost ranges are not filled yet. */
    private static final String SET_ASIDE = "corrupt";

    private final Disk disk;
    private final String directory;
    private final AtomicLong nextGeneration;
    /** The SSTables that are not live, but that the manifest on disk may list because its replacement failed. */
    private final List<SSTableId> possiblyListedIds = new ArrayList<>();

    private final List<String> indexDirectories;
    private volatile Manifest manifest;

    private @Nullable CorruptFileException corruption;

    /** Whether {@link #manifest} is a substitute for a lost one, and has not been written yet. */
    private volatile boolean isManifestLost;

    private SSTables(Disk disk, String directory, Manifest manifest, List<String> fileNames) {
        this.indexDirectories = IndexDirectories.findAll(directory, fileNames);
        this.disk = disk;
        this.directory = directory;
        this.manifest = manifest;
        this.nextGeneration = new AtomicLong(fileNames.stream()
                .flatMap(name -> SSTableId.ofAnyFile(name).stream())
                .mapToLong(id -> id.generation() + 1)
                .reduce(manifest.nextGeneration(), Math::max));
    }

    /**
     * Reads the manifest, or creates it in a new directory, and deletes the SSTable files that it does not list. Changes
     * nothing in a directory that has lost a file.
     *
     * @param knownVersion the {@linkplain TableStore#version version} that the table is known to have reached, or 0
     */
    static SSTables open(TableContext context, String directory, long knownVersion) throws IOException {
        var disk = context.disk();
        var fileNames = disk.list(directory);
        var completeIds = SSTableFiles.completeIds(fileNames);
        Optional<Manifest> storedManifest;
        try {
            storedManifest =
                    Manifest.read(disk, directory, context.partitioner().minimum());
        } catch (CorruptFileException corrupt) {
            return withoutManifest(context, directory, knownVersion, corrupt);
        }
        if (storedManifest.isEmpty() && (knownVersion > 0 || !completeIds.isEmpty())) {
            return withoutManifest(
                    context,
                    directory,
                    knownVersion,
                    missingFile(directory + "/manifest", "although the table had SSTables"));
        }
        var manifest = storedManifest.orElse(Manifest.EMPTY);
        if (!completeIds.containsAll(manifest.sstables())) {
            return new SSTables(disk, directory, manifest, fileNames);
        }
        if (storedManifest.isPresent()) {
            // The previous process may have ended after it renamed the manifest, but before it fsynced the directory.
            // The manifest must be durable before the files that it does not list are deleted.
            disk.syncDirectory(directory);
        }
        SSTableFiles.cleanTemporary(disk, directory);
        Manifest.cleanTemporary(disk, directory);
        if (storedManifest.isEmpty()) {
            manifest.prepare(disk, directory);
            Manifest.publish(disk, directory);
        }
        deleteOrphans(disk, directory, completeIds, manifest);

        return new SSTables(disk, directory, manifest, fileNames);
    }

    private static void deleteOrphans(Disk disk, String directory, List<SSTableId> completeIds, Manifest manifest)
            throws IOException {
        for (var id : completeIds) {
            if (!manifest.sstables().contains(id)) {
                Probe.ORPHAN_SSTABLE_DELETED.reach();
                SSTableFiles.delete(disk, directory, id, List.of(Component.values()));
            }
        }
    }

    /** Returns all SSTables of the directory. Some may be missing or outdated, so the table is incomplete everywhere. */
    private static SSTables withoutManifest(
            TableContext context, String directory, long knownVersion, CorruptFileException cause) throws IOException {
        var fileNames = context.disk().list(directory);
        var minimum = context.partitioner().minimum();
        var substitute = new Manifest(
                SSTableFiles.completeIds(fileNames),
                CommitLogPosition.NONE,
                Math.max(1, knownVersion),
                Collections.emptySortedMap(),
                IncompleteRanges.NONE.withLoss(List.of(new TokenRange(minimum, minimum)), context.nowSeconds()),
                RepairTimes.NONE);
        var sstables = new SSTables(context.disk(), directory, substitute, fileNames);
        sstables.corruption = cause;
        sstables.isManifestLost = true;
        return sstables;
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

    SSTableId nextId() {
        return new SSTableId(nextGeneration.getAndIncrement());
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
        var next = change.apply(manifest.withReplaced(ids(removed), added)).withNextGeneration(nextGeneration.get());
        next.prepare(disk, directory);
        try {
            Manifest.publish(disk, directory);
        } catch (IOException | AssertionFailedException failure) {
            possiblyListedIds.addAll(ids(added));
            throw failure;
        }
        manifest = next;
        isManifestLost = false;
        possiblyListedIds.forEach(this::delete);
        possiblyListedIds.clear();
    }

    /**
     * Releases an SSTable that did not become live, and deletes its files. If the manifest on disk may list the
     * SSTable, the files remain until the next manifest is durable.
     */
    synchronized void abandon(SSTableReader sstable) {
        if (!possiblyListedIds.contains(sstable.id())) {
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

    /** Durably links the files of an SSTable into a subdirectory, which keeps them after the SSTable is deleted. */
    void linkAside(SSTableId id) throws IOException {
        var target = directory + "/" + SET_ASIDE;
        for (var component : Component.values()) {
            var name = "/" + id.fileName(component);
            if (disk.exists(directory + name) && !disk.exists(target + name)) {
                disk.link(directory + name, target + name);
            }
        }
        if (disk.exists(target)) {
            disk.syncDirectory(target);
        }
    }

    /** Deletes the files that {@link #linkAside} has kept. */
    void deleteLinkedAside() throws IOException {
        var target = directory + "/" + SET_ASIDE;
        for (var name : disk.list(target)) {
            disk.delete(target + "/" + name);
        }
        disk.delete(target);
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
