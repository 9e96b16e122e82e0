package io.ringsim.storage.table;

import io.ringsim.data.TableMetadata;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.SSTableFiles;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The SSTables of one table on disk. The {@link Manifest} lists the live SSTables; all other SSTable files are
 * left over from unfinished or replaced SSTables, and are deleted when the table is opened.
 */
final class SSTables {
    private static final Logger LOG = LoggerFactory.getLogger(SSTables.class);

    /** The subdirectory for the SSTables that a refetch has set aside. */
    private static final String SET_ASIDE = "corrupt";

    private final Disk disk;
    private final String directory;
    private final AtomicLong nextGeneration;
    /** The SSTables that are not live, but that the manifest on disk may list because its replacement failed. */
    private final List<SSTableId> possiblyListedIds = new ArrayList<>();

    private final List<String> indexDirectories;
    private Manifest manifest;

    private SSTables(Disk disk, String directory, Manifest manifest, long nextGeneration, List<String> fileNames) {
        this.indexDirectories = IndexDirectories.findAll(directory, fileNames);
        this.disk = disk;
        this.directory = directory;
        this.manifest = manifest;
        this.nextGeneration = new AtomicLong(nextGeneration);
    }

    /** Reads the manifest, or creates it in a new directory, and deletes the SSTable files that it does not list. */
    static SSTables open(Disk disk, String directory) throws IOException {
        var fileNames = disk.list(directory);
        var completeIds = SSTableFiles.completeIds(fileNames);
        var storedManifest = Manifest.read(disk, directory);
        if (storedManifest.isEmpty() && !completeIds.isEmpty()) {
            throw missingFile(directory, "manifest", "although the directory contains SSTables");
        }
        var manifest = storedManifest.orElse(Manifest.EMPTY);
        for (var id : manifest.sstables()) {
            if (!completeIds.contains(id)) {
                throw missingFile(directory, id.fileName(Component.TOC), "although the manifest lists its SSTable");
            }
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

        long nextGeneration = manifest.nextGeneration();
        for (var id : completeIds) {
            nextGeneration = Math.max(nextGeneration, id.generation() + 1);
        }
        return new SSTables(disk, directory, manifest, nextGeneration, fileNames);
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

    /** Returns an empty set, for a table whose directory is corrupt. */
    static SSTables none(Disk disk, String directory) {
        return new SSTables(disk, directory, Manifest.EMPTY, /* nextGeneration= */ 1, List.of());
    }

    private static CorruptFileException missingFile(String directory, String name, String explanation) {
        return new CorruptFileException(
                directory + "/" + name,
                0,
                "the file is missing, " + explanation,
                "put it back and restart, or " + CorruptFileException.REBUILD_TABLE);
    }

    List<SSTableReader> openAll(TableMetadata table, Partitioner partitioner) throws IOException {
        var readers = new ArrayList<SSTableReader>();
        try {
            for (var id : currentManifest().sstables()) {
                var sstable = SSTableReader.open(disk, directory, id, table, partitioner);
                sstable.setOldCopy(currentManifest().oldCopyOf(id));
                readers.add(sstable);
            }
        } catch (IOException failure) {
            readers.forEach(SSTableReader::release);
            throw failure;
        }
        return readers;
    }

    synchronized Manifest currentManifest() {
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

    /** Returns all SSTables that have a file in the directory, including those that could not be opened. */
    List<SSTableId> listOnDisk() throws IOException {
        return disk.list(directory).stream()
                .flatMap(name -> SSTableId.ofFile(name).stream())
                .distinct()
                .toList();
    }

    /** Durably links the files of SSTables into a subdirectory, which keeps them after the SSTables are deleted. */
    void linkAside(List<SSTableId> ids) throws IOException {
        var target = directory + "/" + SET_ASIDE;
        for (var id : ids) {
            nextGeneration.accumulateAndGet(id.generation() + 1, Math::max); // the manifest may have been lost
            for (var component : Component.values()) {
                var name = "/" + id.fileName(component);
                if (disk.exists(directory + name) && !disk.exists(target + name)) {
                    disk.link(directory + name, target + name);
                }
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
