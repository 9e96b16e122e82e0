package io.ringsim.storage.table;

import io.ringsim.probe.Probe;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.SSTableFiles;
import io.ringsim.storage.sstable.SSTableId;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files in a table's directory that are not live. All methods block on the disk. */
record UnlistedFiles(Disk disk, String directory) {
    private static final Logger LOG = LoggerFactory.getLogger(UnlistedFiles.class);

    /** The subdirectory for the corrupt SSTables whose lost ranges are not filled yet. */
    private static final String CORRUPT = "corrupt";

    /** The subdirectory for the files that the table neither uses nor knows to be leftovers. Only an operator empties it. */
    private static final String UNLISTED = "unlisted";

    /** Returns the SSTables that have at least one component in a listing. */
    static NavigableSet<SSTableId> idsIn(List<String> fileNames) {
        var ids = new TreeSet<SSTableId>();
        fileNames.forEach(name -> SSTableId.ofAnyFile(name).ifPresent(ids::add));
        return ids;
    }

    /**
     * Deletes temporary files and leftovers, and moves aside the other files, except those that may undo a loss.
     *
     * @param followsCleanStop whether the store has used none of the generations that the manifest reserves
     */
    void tidy(Manifest manifest, List<String> fileNames, boolean followsCleanStop) throws IOException {
        Manifest.cleanTemporary(disk, directory);
        for (var name : fileNames) {
            if (SSTableId.isTemporary(name)) {
                disk.delete(directory + "/" + name);
            }
        }
        var otherManifests = Manifest.namesIn(fileNames).stream().skip(1).toList();
        if (!otherManifests.isEmpty()
                && !manifest.incomplete().lossesOf(Loss.Kind.MANIFEST).isEmpty()) {
            return; // a returned manifest may list any of the files
        }
        otherManifests.forEach(this::moveAside);
        var unlisted = idsIn(fileNames);
        manifest.sstables().forEach(unlisted::remove);
        unlisted.removeIf(manifest.incomplete()::hasLost);
        for (var id : unlisted) {
            if (manifest.leftovers().contains(id) || (manifest.reserves(id) && !followsCleanStop)) {
                Probe.ORPHAN_SSTABLE_DELETED.reachIf(fileNames.contains(id.fileName(Component.TOC)));
                SSTableFiles.delete(disk, directory, id, List.of(Component.values()));
            } else {
                moveAside(id, fileNames);
            }
        }
        if (!unlisted.isEmpty()) {
            disk.syncDirectory(directory);
        }
    }

    void moveAside(SSTableId id, List<String> fileNames) {
        for (var component : Component.values()) {
            if (fileNames.contains(id.fileName(component))) {
                moveAside(id.fileName(component));
            }
        }
    }

    /** Moves a file to {@value #UNLISTED}, and overwrites nothing there. A failure is only logged. */
    void moveAside(String name) {
        var source = directory + "/" + name;
        var targetDirectory = directory + "/" + UNLISTED;
        var target = targetDirectory + "/" + name;
        try {
            for (int copy = 2; disk.exists(target); copy++) {
                target = targetDirectory + "/" + name + "." + copy;
            }
            disk.link(source, target);
            disk.syncDirectory(targetDirectory);
            disk.delete(source);
            LOG.warn("moved {} to {}, because the table does not use it; delete it unless you need it", source, target);
        } catch (IOException failure) {
            LOG.warn("could not move the unused file {} aside: {}", source, failure.getMessage());
        }
    }

    /** Durably links the files of an SSTable into {@value #CORRUPT}, which keeps them after the SSTable is deleted. */
    void linkAside(SSTableId id) throws IOException {
        var target = directory + "/" + CORRUPT;
        for (var component : Component.values()) {
            var name = "/" + id.fileName(component);
            if (disk.exists(directory + name)) {
                disk.delete(target + name);
                disk.link(directory + name, target + name);
            }
        }
        if (disk.exists(target)) {
            disk.syncDirectory(target);
        }
    }

    /** Completes a returned SSTable with the components that {@link #linkAside} has kept, and fsyncs all of them. */
    void linkBack(SSTableId id) throws IOException {
        for (var component : Component.values()) {
            var path = directory + "/" + id.fileName(component);
            var kept = directory + "/" + CORRUPT + "/" + id.fileName(component);
            if (disk.exists(path)) {
                try (var returned = disk.open(path)) {
                    returned.force(/* metadata= */ true);
                }
            } else if (disk.exists(kept)) {
                disk.link(kept, path);
            }
        }
        disk.syncDirectory(directory);
    }

    /** Deletes the files that {@link #linkAside} has kept. */
    void deleteLinkedAside() throws IOException {
        var target = directory + "/" + CORRUPT;
        for (var name : disk.list(target)) {
            disk.delete(target + "/" + name);
        }
        disk.delete(target);
    }
}
