package io.ringsim.host.disk;

import static java.util.Objects.requireNonNull;

import io.ringsim.host.cluster.LinesFile;
import io.ringsim.operation.JoinRequest;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.MissingData;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.engine.StorageEngine;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The identities of a host's directories, as they are on disk. They show whether a directory is missing, empty, foreign,
 * or older than the others. Not thread-safe.
 *
 * <p>Each further directory of the host, and each {@code data} and {@code commitlog} directory of a node, has a file
 * {@code identity-ID} with the fields {@code host owner stamp description}. The file is found in any directory of its
 * owner, so directories can be moved and merged. The file {@value #CATALOG} in the first data directory has a line
 * {@code host newest}, and a line {@code ID owner oldest path} for each identity.
 *
 * <p>A stamp is a time in milliseconds that never decreases, and is valid from {@code oldest} to {@code newest}.
 * {@link #advance} raises {@code newest}, then the stamps, and then {@code oldest}, so a crash leaves only valid stamps.
 */
public final class DirectoryIdentities {
    static final String PREFIX = "identity-";

    static final String REPAIR = "repair the nodes; if ringsim info shows a quarantined table, first follow its remedy";

    private static final String CATALOG = "directories";

    /** The file with which an operator accepts missing and old directories, once. */
    private static final String ACCEPT = "accept-directories";

    /** The owner of the host's own directories. No node has this name, because it does not end in a number. */
    private static final String HOST = "host";

    private static final String LOG = "commitlog/";
    private static final String MISSING = "missing, empty or not mounted";

    private static final Pattern IDENTITY = Pattern.compile("(\\w+) (\\S+) (\\d{1,18}) (.*)");
    private static final Pattern HEAD = Pattern.compile("(\\w+) (\\d{1,18})");

    /**
     * A directory that can have identities.
     *
     * @param prefix the directory's path on the disk, with a final slash; empty for the root
     * @param isUsed whether the host writes to the directory, which therefore needs an identity
     */
    private record Place(String owner, Path path, HostDisks.NodeDisk disk, String prefix, boolean isUsed) {
        LinesFile file(String id) {
            return new LinesFile(disk.disk(), prefix + PREFIX + id);
        }

        List<String> names() throws IOException {
            return disk.disk().list(prefix.replace("/", ""));
        }

        Entry entry(long oldest) {
            return new Entry(owner, oldest, path.toString());
        }
    }

    /** A line of the catalog. While {@code oldest} is 0, the identity may not have been written yet. */
    private record Entry(String owner, long oldest, String path) {}

    private record Found(String id, Place place) {}

    /** The first line of the catalog, which a running host keeps in memory. The host is empty if there is no such line. */
    record Head(String host, long newest) {
        static Head of(Disk first) throws IOException {
            var line = HEAD.matcher(
                    new LinesFile(first, CATALOG).read().stream().findFirst().orElse(""));
            return line.matches() ? new Head(line.group(1), Long.parseLong(line.group(2))) : new Head("", 0);
        }
    }

    private final DirectorySettings settings;
    private final Disk first;
    private final List<Place> places = new ArrayList<>();
    private final SortedMap<String, Entry> entries = new TreeMap<>();
    private final List<Found> found = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> catalog;
    private final boolean isAccepted;
    private String host = "";
    private long newest;

    private DirectoryIdentities(DirectorySettings settings, HostDisks disks, boolean mayAccept) throws IOException {
        this.settings = settings;
        this.first = disks.ofHost();
        this.isAccepted = mayAccept && first.exists(ACCEPT);
        this.catalog = new LinesFile(first, CATALOG).read();
        parseCatalog();
        var roots = disks.roots(settings.directory());
        for (var root : roots) {
            var hostDisk = new HostDisks.NodeDisk(root.disks().ofHost(), () -> 0);
            places.add(new Place(HOST, root.path(), hostDisk, "", roots.indexOf(root) > 0));
            for (var node : nodes(settings, disks)) {
                var path = root.path().resolve(node.value());
                var disk = root.disks().of(node);
                places.add(new Place(node.value(), path.resolve("data"), disk, "data/", root.hasData()));
                places.add(new Place(
                        node.value(), path.resolve(StorageEngine.LOG_DIRECTORY), disk, LOG, root.hasCommitLog()));
            }
        }
        for (var place : places) {
            for (var name : place.names()) {
                if (name.startsWith(PREFIX) && !name.endsWith(".tmp")) {
                    inspect(place, name.substring(PREFIX.length()));
                }
            }
        }
        entries.entrySet().removeIf(entry -> isMissing(entry.getKey(), entry.getValue()));
    }

    /** Returns the configured nodes of a host, and those that were added while it ran. */
    static List<NodeId> nodes(DirectorySettings settings, HostDisks disks) throws IOException {
        return Stream.concat(
                        settings.nodes().keySet().stream(),
                        AddedNodes.read(settings, disks).stream().map(JoinRequest::node))
                .toList();
    }

    /**
     * Checks that a host may start on its directories. Changes nothing, and needs no lock.
     *
     * @throws DataFormat.Unsupported if a directory is missing, empty, foreign or older than the others, or
     *     commit log segments or tables were deleted; the message names each such directory, and the remedy
     */
    public static void check(DirectorySettings settings, HostDisks disks) throws IOException {
        var read = read(settings, disks, true);
        for (var identity : read.found) {
            var place = identity.place();
            if (!read.isAccepted && place.prefix().equals(LOG) && read.hasLostLog(place.owner())) {
                throw read.refusal(place.path() + " has no commit log segment, although its node has run");
            }
        }
        if (!read.isAccepted) {
            read.checkInventories(disks);
        }
    }

    private void checkInventories(HostDisks disks) throws IOException {
        var lost = new ArrayList<String>();
        for (var node : nodes(settings, disks)) {
            if (protects(node)) {
                MissingData.of(disks.of(node).disk(), settings.partitioner())
                        .forEach((path, problem) ->
                                lost.add(node + " has lost acknowledged data: " + path + " " + problem));
            }
        }
        if (!lost.isEmpty()) {
            throw refusal(String.join(".\n", lost));
        }
    }

    /** Returns whether the operator has created the file that accepts the directories at the next start. */
    static boolean isAccepted(HostDisks disks) throws IOException {
        return disks.ofHost().exists(ACCEPT);
    }

    /**
     * A store creates a segment before its node first saves a generation, and frees a segment only after it has created the
     * next one. Only a node that has left the ring deletes them all.
     */
    private boolean hasLostLog(String node) throws IOException {
        var nodePlaces =
                places.stream().filter(place -> place.owner().equals(node)).toList();
        for (var place : nodePlaces) {
            if (place.names().stream().anyMatch(CommitLog::isSegment)) {
                return false;
            }
        }
        var record = new NodeRecordFile(nodePlaces.get(0).disk().disk(), settings.partitioner()).read();
        return record.generation() > 0 && !record.hasLeft();
    }

    /**
     * Returns the current head of the catalog. Without this check, a host with one directory would take a bare mount
     * point for a new directory.
     *
     * @throws DataFormat.Unsupported if the first directory is not the one that had the earlier head
     */
    Head headAfter(Head earlier) throws IOException {
        var head = Head.of(first);
        if (!earlier.host().isEmpty() && (!head.host().equals(earlier.host()) || head.newest() < earlier.newest())) {
            throw refusal("the host has files in " + settings.directory() + ", which is "
                    + (head.host().isEmpty() ? MISSING : "now another directory or an older copy"));
        }
        return head;
    }

    /**
     * Reads and checks the identities.
     *
     * @param mayAccept whether the file {@value #ACCEPT} applies, which it does only when a host starts
     */
    static DirectoryIdentities read(DirectorySettings settings, HostDisks disks, boolean mayAccept) throws IOException {
        while (true) {
            var read = new DirectoryIdentities(settings, disks, mayAccept);
            if (read.problems.isEmpty()) {
                return read;
            } else if (read.catalog.equals(
                    new LinesFile(read.first, CATALOG).read())) { // or the host runs, and has just advanced
                throw read.refusal(String.join(".\n", read.problems));
            }
        }
    }

    private DataFormat.Unsupported refusal(String problem) {
        return new DataFormat.Unsupported(problem
                + ".\nMount or configure the right directories, or put the files back. If data is lost for good,"
                + " empty all directories of the host and replace its nodes. To start without the lost writes instead, create the"
                + " file " + settings.directory().resolve(ACCEPT) + ", and then " + REPAIR);
    }

    /** A catalog with a malformed line counts as missing. */
    private void parseCatalog() {
        var head = HEAD.matcher(catalog.isEmpty() ? "" : catalog.get(0));
        if (head.matches()
                && catalog.stream().skip(1).allMatch(IDENTITY.asMatchPredicate().or(String::isEmpty))) {
            host = head.group(1);
            newest = Long.parseLong(head.group(2));
            catalog.stream()
                    .map(IDENTITY::matcher)
                    .filter(Matcher::matches)
                    .forEach(line -> entries.put(
                            line.group(1), new Entry(line.group(2), Long.parseLong(line.group(3)), line.group(4))));
        }
    }

    private void inspect(Place place, String id) throws IOException {
        found.add(new Found(id, place));
        var fields = IDENTITY.matcher(place.file(id).read().stream().findFirst().orElse(""));
        if (!fields.matches()) {
            problems.add(place.path().resolve(PREFIX + id) + " is malformed; restore or delete it");
            return;
        }
        host = host.isEmpty() && isAccepted ? fields.group(1) : host;
        long stamp = Long.parseLong(fields.group(3));
        var entry = entries.get(id);
        if (host.isEmpty()) {
            problems.add(settings.directory() + " is empty or has no valid file " + CATALOG + ", but " + place.path()
                    + " has been used by " + fields.group(4));
        } else if (!fields.group(1).equals(host) || !fields.group(2).equals(place.owner())) {
            problems.add(place.path()
                    + " belongs to another host or node, or to an earlier data directory, and cannot be accepted: it has been used by "
                    + fields.group(4));
        } else if (isAccepted) {
            newest = Math.max(newest, stamp);
            entries.put(id, place.entry(stamp));
        } else if (stamp > newest) {
            problems.add(older(settings.directory(), newest, place.path().toString(), stamp));
        } else if (entry == null || stamp < entry.oldest()) {
            problems.add(older(place.path(), stamp, settings.directory().toString(), newest));
        }
    }

    private static String older(Path old, long stamp, String other, long otherStamp) {
        return old + " is an older copy: it was last used at " + Instant.ofEpochMilli(stamp) + ", but " + other + " at "
                + Instant.ofEpochMilli(otherStamp);
    }

    /** The directories of a node that is no longer configured are not needed, and keep their stamps. */
    private boolean isMissing(String id, Entry entry) {
        boolean isMissing = places.stream().anyMatch(place -> place.owner().equals(entry.owner()))
                && found.stream().noneMatch(identity -> identity.id().equals(id));
        if (isMissing && entry.oldest() > 0 && !isAccepted) {
            boolean isConfigured =
                    places.stream().anyMatch(place -> place.path().toString().equals(entry.path()));
            problems.add("the host has files in " + entry.path() + ", which is "
                    + (isConfigured ? MISSING : "no longer configured"));
        }
        return isMissing;
    }

    /** Returns whether the operator has accepted the directories as they are. */
    boolean isAccepted() {
        return isAccepted;
    }

    /** Returns whether the loss of any directory that a node writes to would be detected. */
    boolean protects(NodeId node) {
        var used = places.stream()
                .filter(place -> place.isUsed() && place.owner().equals(node.value()))
                .toList();
        var stamped = found.stream().filter(this::isStamped);
        return !used.isEmpty() && stamped.map(Found::place).toList().containsAll(used);
    }

    private boolean isStamped(Found identity) {
        return requireNonNull(entries.get(identity.id())).oldest() > 0;
    }

    /**
     * Gives each new directory an identity, and all identities a new stamp, which makes earlier copies invalid.
     *
     * @throws IOException if a write fails; a failing directory keeps its stamp, and the others advance
     */
    void advance(Instant now, Randomness random) throws IOException {
        host = host.isEmpty() ? Long.toHexString(random.nextLong()) : host;
        for (var place : places) {
            if (place.isUsed()
                    && found.stream().noneMatch(identity -> identity.place().equals(place))) {
                var id = Long.toHexString(random.nextLong());
                entries.put(id, place.entry(0));
                found.add(new Found(id, place));
            }
        }
        newest = Math.max(newest + 1, now.toEpochMilli());
        writeCatalog();
        if (isAccepted) {
            first.delete(ACCEPT);
            first.syncDirectory("");
        }
        var failures = new ArrayList<String>();
        var stamped = new TreeMap<String, Entry>();
        var failed = new TreeSet<String>();
        for (var identity : found) {
            try {
                stamp(identity);
                stamped.put(identity.id(), identity.place().entry(newest));
            } catch (IOException failure) {
                failed.add(identity.id());
                failures.add(identity.place().path() + ": " + failure.getMessage());
            }
        }
        stamped.keySet().removeAll(failed); // a directory that was copied, not moved, has its identity twice
        entries.putAll(stamped);
        writeCatalog();
        if (!failures.isEmpty()) {
            throw new IOException(String.join("; ", failures));
        }
    }

    private void stamp(Found identity) throws IOException {
        var place = identity.place();
        var description = (place.owner().equals(HOST) ? "" : "node " + place.owner() + " of ") + "host "
                + settings.name() + " in cluster '" + settings.cluster() + "'";
        var lines = List.of(host + " " + place.owner() + " " + newest + " " + description, "");
        write(place.file(identity.id()), isStamped(identity), lines);
        if (place.disk().nanos().takeNanos() == Long.MAX_VALUE) { // a real disk would block instead
            throw new IOException("the disk does not respond");
        }
    }

    private void writeCatalog() throws IOException {
        var lines = new ArrayList<>(List.of(host + " " + newest));
        entries.forEach((id, entry) -> lines.add(id + " " + entry.owner() + " " + entry.oldest() + " " + entry.path()));
        lines.add("");
        write(new LinesFile(first, CATALOG), !catalog.isEmpty(), lines);
    }

    /** Never recreates a file, because its directory may have been unmounted since it was read. */
    private static void write(LinesFile file, boolean hasExisted, List<String> lines) throws IOException {
        if (hasExisted && !file.disk().exists(file.name())) {
            throw new NoSuchFileException(file.name());
        }
        file.write(lines);
    }
}
