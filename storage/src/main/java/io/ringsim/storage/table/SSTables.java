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
 * leftovers.
 */
final class SSTables {
    private static final Logger LOG = LoggerFactory.getLogger(SSTables.class);

    private final Disk disk;
    private final String directory;
    private final AtomicLong nextGeneration;
    /** The SSTables that are not live, but that the manifest on disk may list because its replacement failed. */
    private final List<SSTableId> maybeListed = new ArrayList<>();

    private final List<String> indexDirectories;
    private Manifest manifest;

    private SSTables(Disk disk, String directory, Manifest manifest, long nextGeneration, List<String> names) {
        this.indexDirectories = IndexDirectories.in(directory, names);
        this.disk = disk;
        this.directory = directory;
        this.manifest = manifest;
        this.nextGeneration = new AtomicLong(nextGeneration);
    }

    /** Reads the manifest, or creates it in a new directory, and deletes the SSTable files that it does not list. */
    static SSTables open(Disk disk, String directory) throws IOException {
        var names = disk.list(directory);
        var complete = SSTableFiles.complete(names);
        var storedManifest = Manifest.read(disk, directory);
        if (storedManifest.isEmpty() && !complete.isEmpty()) {
            throw missing(directory, "manifest", "although the directory contains SSTables");
        }
        var manifest = storedManifest.orElse(Manifest.EMPTY);
        for (var id : manifest.sstables()) {
            if (!complete.contains(id)) {
                throw missing(directory, id.fileName(Component.TOC), "although the manifest lists its SSTable");
            }
        }
        if (storedManifest.isPresent()) {
            // The previous process may have ended before this fsync, and startup deletes files because of this
            // manifest.
            disk.syncDirectory(directory);
        }
        SSTableFiles.cleanTemporary(disk, directory);
        Manifest.cleanTemporary(disk, directory);
        if (storedManifest.isEmpty()) {
            manifest.prepare(disk, directory);
            Manifest.publish(disk, directory);
        }
        long highest = manifest.nextGeneration();
        for (var id : complete) {
            highest = Math.max(highest, id.generation() + 1);
            if (!manifest.sstables().contains(id)) {
                Probe.ORPHAN_SSTABLE_DELETED.reach();
                SSTableFiles.delete(disk, directory, id, List.of(Component.values()));
            }
        }
        return new SSTables(disk, directory, manifest, highest, names);
    }

    /** Returns an empty set, for a table whose directory is corrupt. */
    static SSTables none(Disk disk, String directory) {
        return new SSTables(disk, directory, Manifest.EMPTY, 1, List.of());
    }

    private static CorruptFileException missing(String directory, String name, String context) {
        return new CorruptFileException(
                directory + "/" + name,
                0,
                "the file is missing, " + context,
                "put it back and restart, or " + CorruptFileException.REBUILD_TABLE);
    }

    List<SSTableReader> openAll(TableMetadata table, Partitioner partitioner) throws IOException {
        var readers = new ArrayList<SSTableReader>();
        for (var id : current().sstables()) {
            var sstable = SSTableReader.open(disk, directory, id, table, partitioner);
            sstable.setOldCopy(current().oldCopyOf(id));
            readers.add(sstable);
        }
        return readers;
    }

    synchronized Manifest current() {
        return manifest;
    }

    /** Returns whether the manifest on disk may list SSTables that are not live, because its replacement failed. */
    synchronized boolean mayListOthers() {
        return !maybeListed.isEmpty();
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
     * Replaces SSTables in the manifest, atomically and durably. If this method throws, {@link #current} is unchanged,
     * and the caller must pass the added SSTables to {@link #abandon}.
     */
    synchronized void replace(
            Collection<SSTableReader> removed, Collection<SSTableReader> added, UnaryOperator<Manifest> change)
            throws IOException {
        for (var sstable : added) {
            Assertion.LISTED_SSTABLES_ARE_DURABLE.require(!sstable.isUnsynced(), "%s is unsynced", sstable);
        }
        var next = change.apply(manifest.replacing(ids(removed), added)).reserving(nextGeneration.get());
        next.prepare(disk, directory);
        try {
            Manifest.publish(disk, directory);
        } catch (IOException | AssertionFailedException failed) {
            maybeListed.addAll(ids(added));
            throw failed;
        }
        manifest = next;
        maybeListed.forEach(this::delete);
        maybeListed.clear();
    }

    /**
     * Releases an SSTable that did not become live, and deletes its files. If the manifest on disk may list the
     * SSTable, the files remain until the next manifest is durable.
     */
    synchronized void abandon(SSTableReader sstable) {
        if (!maybeListed.contains(sstable.id())) {
            markObsolete(sstable);
        }
        sstable.release();
    }

    /** Marks an SSTable for deletion after its last release. */
    void markObsolete(SSTableReader sstable) {
        boolean isListed = current().sstables().contains(sstable.id());
        if (Assertion.LISTED_SSTABLES_ARE_KEPT.check(!isListed, "%s is still listed", sstable)) {
            sstable.markObsolete();
        }
    }

    private void delete(SSTableId id) {
        try {
            SSTableFiles.delete(disk, directory, id, List.of(Component.values()));
        } catch (IOException refused) {
            LOG.warn(
                    "could not delete SSTable {} in {}; its files remain until the next startup: {}",
                    id,
                    directory,
                    refused.getMessage());
        }
    }

    private static List<SSTableId> ids(Collection<SSTableReader> readers) {
        return readers.stream().map(SSTableReader::id).toList();
    }
}
