package io.ringsim.host.disk;

import static java.util.Objects.requireNonNull;

import io.ringsim.host.cluster.LinesFile;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The content of the file {@value #FILE_NAME} in a host's first data directory, which lists the host's
 * {@link IdentityFile}s. The file has a line {@code host newest}, and a line {@code ID owner oldest path} for each
 * identity. The stamp of an identity is valid from {@code oldest} to {@code newest}. Mutable, and not thread-safe.
 */
final class DirectoryCatalog {
    static final String FILE_NAME = "directories";

    /** The oldest stamp of a new entry, whose identity file may not have been written yet. */
    static final long NOT_STAMPED = 0;

    private static final Pattern HEAD = Pattern.compile("(?<host>\\w+) (?<newest>\\d{1,18})");
    private static final Pattern ENTRY = Pattern.compile("(?<id>\\w+) (?<owner>\\S+) (?<oldest>\\d{1,18}) (?<path>.*)");

    /**
     * The first line of the catalog, which a running host keeps in memory.
     *
     * @param hostId the random id of the host
     * @param newestStamp the newest stamp that any identity may have, in milliseconds since the epoch
     */
    record Head(String hostId, long newestStamp) {
        /** Reads the head from the disk. Returns empty if the catalog is missing or its first line is malformed. */
        static Optional<Head> read(Disk firstDisk) throws IOException {
            return file(firstDisk).read().stream().findFirst().flatMap(Head::parse);
        }

        private static Optional<Head> parse(String line) {
            var fields = HEAD.matcher(line);
            return fields.matches()
                    ? Optional.of(new Head(fields.group("host"), Long.parseLong(fields.group("newest"))))
                    : Optional.empty();
        }

        /** Returns whether this head belongs to the same host as an earlier head, and is not older. */
        boolean succeeds(Head earlier) {
            return hostId.equals(earlier.hostId) && newestStamp >= earlier.newestStamp;
        }
    }

    /**
     * The line of one identity.
     *
     * @param oldestStamp the oldest valid stamp of the identity, or {@link #NOT_STAMPED}
     */
    record Entry(String owner, long oldestStamp, String path) {
        boolean isStamped() {
            return oldestStamp > NOT_STAMPED;
        }
    }

    private final SortedMap<String, Entry> entriesById = new TreeMap<>();
    private Optional<Head> head = Optional.empty();

    private DirectoryCatalog() {}

    static LinesFile file(Disk firstDisk) {
        return new LinesFile(firstDisk, FILE_NAME);
    }

    /** Parses the lines of the file. Returns a catalog without a head and entries if any line is malformed. */
    static DirectoryCatalog parse(List<String> lines) {
        var catalog = new DirectoryCatalog();
        catalog.head = lines.stream().findFirst().flatMap(Head::parse);
        if (catalog.head.isEmpty()) {
            return catalog;
        }
        for (var line : lines.subList(1, lines.size())) {
            var fields = ENTRY.matcher(line);
            if (fields.matches()) {
                long oldestStamp = Long.parseLong(fields.group("oldest"));
                catalog.entriesById.put(
                        fields.group("id"), new Entry(fields.group("owner"), oldestStamp, fields.group("path")));
            } else if (!line.isEmpty()) {
                return new DirectoryCatalog();
            }
        }
        return catalog;
    }

    /** Returns the lines of the file. The catalog must have a head. */
    List<String> toLines() {
        var current = head.orElseThrow();
        var lines = new ArrayList<>(List.of(current.hostId() + " " + current.newestStamp()));
        entriesById.forEach(
                (id, entry) -> lines.add(id + " " + entry.owner() + " " + entry.oldestStamp() + " " + entry.path()));
        lines.add("");
        return lines;
    }

    /** Returns the head, or empty if the host is new or has lost its catalog. */
    Optional<Head> head() {
        return head;
    }

    void setHead(Head newHead) {
        head = Optional.of(newHead);
    }

    SortedMap<String, Entry> entriesById() {
        return Collections.unmodifiableSortedMap(entriesById);
    }

    /** Returns whether the file of a listed identity is known to have been written. */
    boolean isStamped(IdentityFile identity) {
        return requireNonNull(entriesById.get(identity.id())).isStamped();
    }

    void put(IdentityFile identity, long oldestStamp) {
        var directory = identity.directory();
        entriesById.put(
                identity.id(),
                new Entry(directory.owner(), oldestStamp, directory.path().toString()));
    }

    /** Makes the stamp of an identity valid. A catalog without a head also takes the identity's host id. */
    void adopt(IdentityFile identity, IdentityFile.Content content) {
        var current = head.orElse(new Head(content.hostId(), content.stamp()));
        setHead(new Head(current.hostId(), Math.max(current.newestStamp(), content.stamp())));
        put(identity, content.stamp());
    }

    /**
     * Removes the entries whose identity file was not found, and returns them. The entries of a node that is no longer
     * configured stay in the catalog.
     */
    List<Entry> removeMissing(List<IdentityDirectory> directories, List<IdentityFile> identities) {
        var removed = new ArrayList<Entry>();
        new TreeMap<>(entriesById).forEach((id, entry) -> {
            boolean isOwnerConfigured =
                    directories.stream().anyMatch(directory -> directory.owner().equals(entry.owner()));
            boolean isFound =
                    identities.stream().anyMatch(identity -> identity.id().equals(id));
            if (isOwnerConfigured && !isFound) {
                entriesById.remove(id);
                removed.add(entry);
            }
        });
        return removed;
    }
}
