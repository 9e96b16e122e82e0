package io.ringsim.host.disk;

import io.ringsim.host.cluster.LinesFile;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Writes a host's catalog and identity files. A file that has vanished since it was read is not recreated, because its
 * directory may be unmounted.
 *
 * @param catalogExisted whether the catalog's file existed when it was read
 */
record IdentityWriter(DirectorySettings settings, Disk firstDisk, DirectoryCatalog catalog, boolean catalogExisted) {
    void writeCatalog() throws IOException {
        write(DirectoryCatalog.file(firstDisk), catalogExisted, catalog.toLines());
    }

    /**
     * Writes the catalog's newest stamp to the identity files, and raises the oldest stamps of their catalog entries.
     * Returns a message for each failed write.
     */
    List<String> stampAll(List<IdentityFile> identities) {
        var head = catalog.head().orElseThrow();
        var failures = new ArrayList<String>();
        var failedIds = new TreeSet<String>();
        for (var identity : identities) {
            try {
                stamp(identity, head);
            } catch (IOException failure) {
                failedIds.add(identity.id());
                failures.add(identity.directory().path() + ": " + failure.getMessage());
            }
        }
        // An id occurs twice if a directory was copied instead of moved. Its entry advances only if both writes
        // succeed.
        for (var identity : identities) {
            if (!failedIds.contains(identity.id())) {
                catalog.put(identity, head.newestStamp());
            }
        }
        return failures;
    }

    private void stamp(IdentityFile identity, DirectoryCatalog.Head head) throws IOException {
        var directory = identity.directory();
        var description = (directory.isOwnedByHost() ? "" : "node " + directory.owner() + " of ") + "host "
                + settings.name() + " in cluster '" + settings.cluster() + "'";
        var content = new IdentityFile.Content(head.hostId(), directory.owner(), head.newestStamp(), description);
        write(directory.file(identity.fileName()), /* hasExisted= */ catalog.isStamped(identity), content.toLines());
        // A stalled simulated disk reports an infinite I/O time, where a real disk would block.
        if (directory.ioTime().takeNanos() == Long.MAX_VALUE) {
            throw new IOException("the disk does not respond");
        }
    }

    private static void write(LinesFile file, boolean hasExisted, List<String> lines) throws IOException {
        if (hasExisted && !file.disk().exists(file.name())) {
            throw new NoSuchFileException(file.name());
        }
        file.write(lines);
    }
}
