package io.ringsim.host.disk;

import io.ringsim.operation.JoinRequest;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.MissingData;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The identities of a host's directories, as they are on disk. They show whether a directory is missing, empty, foreign,
 * or older than the others. Not thread-safe.
 *
 * <p>The first data directory has the {@link DirectoryCatalog}. Each further directory of the host, and each
 * {@code data} and {@code commitlog} directory of a node, has an {@link IdentityFile}. That file is found in any
 * directory of its owner, so directories can be moved and merged. Each identity has a stamp: a time in milliseconds
 * that never decreases, and that must lie within the range that the catalog allows.
 */
public final class DirectoryIdentities {
    static final String REPAIR_ADVICE = "repair the nodes";

    /** The file with which an operator accepts missing and old directories, once. */
    private static final String ACCEPT_FILE = "accept-directories";

    private final DirectorySettings settings;
    private final Disk firstDisk;
    private final List<String> catalogLines;
    private final DirectoryCatalog catalog;
    private final List<IdentityDirectory> directories;
    private final List<IdentityFile> identities;
    private final boolean toleratesLoss;

    private DirectoryIdentities(DirectorySettings settings, HostDisks disks, boolean mayAccept) throws IOException {
        this.settings = settings;
        this.firstDisk = disks.ofHost();
        this.toleratesLoss = mayAccept && firstDisk.exists(ACCEPT_FILE);
        this.catalogLines = DirectoryCatalog.file(firstDisk).read();
        this.catalog = DirectoryCatalog.parse(catalogLines);
        this.directories = IdentityDirectory.listAll(settings, disks);
        this.identities = IdentityFile.readAll(directories);
    }

    /**
     * Reads and checks the identities.
     *
     * @param mayAccept whether the file {@value #ACCEPT_FILE} applies, which it does only when a host starts
     */
    static DirectoryIdentities read(DirectorySettings settings, HostDisks disks, boolean mayAccept) throws IOException {
        while (true) {
            var current = new DirectoryIdentities(settings, disks, mayAccept);
            var problems = current.reconcileCatalog();
            if (problems.isEmpty()) {
                return current;
            }
            // If the catalog has changed, the host runs and has just advanced the stamps, so the read is repeated.
            if (current.catalogLines.equals(
                    DirectoryCatalog.file(current.firstDisk).read())) {
                throw current.refusal(String.join(".\n", problems));
            }
        }
    }

    /** Adapts the catalog in memory to the identity files, and returns the mismatches that the host must refuse. */
    private List<String> reconcileCatalog() {
        if (toleratesLoss) {
            identities.forEach(identity -> identity.content().ifPresent(content -> catalog.adopt(identity, content)));
        }
        var missingEntries = catalog.removeMissing(directories, identities);

        var validator = new IdentityValidator(settings, catalog, toleratesLoss);
        var problems = new ArrayList<String>();
        identities.forEach(identity -> validator.findProblem(identity).ifPresent(problems::add));
        missingEntries.forEach(entry -> validator.findLoss(entry, directories).ifPresent(problems::add));
        return problems;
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
        var current = read(settings, disks, /* mayAccept= */ true);
        if (!current.toleratesLoss) {
            current.checkInventories(disks);
            current.checkCommitLogs();
        }
    }

    private void checkCommitLogs() throws IOException {
        for (var identity : identities) {
            var directory = identity.directory();
            if (directory.isCommitLog() && hasLostLog(directory.owner())) {
                throw refusal(directory.path() + " has no commit log segment, although its node has run");
            }
        }
    }

    /**
     * Returns whether a node that has run before has no commit log segment. That proves a loss: a store creates a
     * segment before its node first saves a generation, and frees a segment only after it has created the next one.
     * Only a node that has left the ring deletes all its segments.
     */
    private boolean hasLostLog(String node) throws IOException {
        var nodeDirectories = directoriesOf(node);
        for (var directory : nodeDirectories) {
            if (directory.listFileNames().stream().anyMatch(CommitLog::isSegment)) {
                return false;
            }
        }
        var nodeRecord = new NodeRecordFile(nodeDirectories.get(0).disk(), settings.partitioner()).read();
        return nodeRecord.generation() > 0 && !nodeRecord.hasLeft();
    }

    private List<IdentityDirectory> directoriesOf(String owner) {
        return directories.stream()
                .filter(directory -> directory.owner().equals(owner))
                .toList();
    }

    private void checkInventories(HostDisks disks) throws IOException {
        var lost = new ArrayList<String>();
        for (var node : nodes(settings, disks)) {
            if (protects(node)) {
                MissingData.find(disks.of(node).disk(), settings.partitioner())
                        .forEach((path, loss) ->
                                lost.add(node + " has lost acknowledged data: " + path + " " + loss.description()));
            }
        }
        if (!lost.isEmpty()) {
            throw refusal(String.join(".\n", lost));
        }
    }

    /**
     * Reads the head of the catalog, and checks that it continues a head that was read earlier. Without this check, a
     * host with one directory would mistake a bare mount point for a new directory.
     *
     * @throws DataFormat.Unsupported if the first directory is not the one that had the earlier head
     */
    Optional<DirectoryCatalog.Head> readHeadSucceeding(Optional<DirectoryCatalog.Head> earlier) throws IOException {
        var head = DirectoryCatalog.Head.read(firstDisk);
        boolean isSameDirectory =
                earlier.isEmpty() || (head.isPresent() && head.get().succeeds(earlier.get()));
        if (!isSameDirectory) {
            throw refusal("the host has files in " + settings.directory() + ", which is "
                    + (head.isEmpty() ? IdentityValidator.MISSING : "now another directory or an older copy"));
        }
        return head;
    }

    private DataFormat.Unsupported refusal(String problem) {
        return new DataFormat.Unsupported(problem
                + ".\nMount or configure the right directories, or put the files back. If data is lost for good,"
                + " empty all directories of the host and replace its nodes. To start without the lost writes instead, create the"
                + " file " + settings.directory().resolve(ACCEPT_FILE) + ", and then " + REPAIR_ADVICE);
    }

    /** Returns whether the operator has created the file that accepts the directories at the next start. */
    static boolean hasAcceptFile(HostDisks disks) throws IOException {
        return disks.ofHost().exists(ACCEPT_FILE);
    }

    /** Returns whether old and missing directories were allowed in this read, because the operator accepted them. */
    boolean toleratesLoss() {
        return toleratesLoss;
    }

    /** Returns whether the loss of any directory that a node writes to would be detected. */
    boolean protects(NodeId node) {
        var required = directoriesOf(node.value()).stream()
                .filter(IdentityDirectory::needsIdentity)
                .toList();
        var stamped = identities.stream().filter(catalog::isStamped).map(IdentityFile::directory);
        return !required.isEmpty() && stamped.toList().containsAll(required);
    }

    /**
     * Gives each new directory an identity, and all identities a new stamp, which makes earlier copies invalid. The
     * catalog's newest stamp is written first, then the identity files, and then the catalog's oldest stamps, so a
     * crash leaves only valid stamps.
     *
     * @throws IOException if a write fails; a failing directory keeps its stamp, and the others advance
     */
    void advance(Instant now, Randomness random) throws IOException {
        var head = catalog.head()
                .orElseGet(() -> new DirectoryCatalog.Head(randomId(random), DirectoryCatalog.NOT_STAMPED));
        catalog.setHead(new DirectoryCatalog.Head(head.hostId(), Math.max(head.newestStamp() + 1, now.toEpochMilli())));
        addNewIdentities(random);

        var writer = new IdentityWriter(settings, firstDisk, catalog, /* catalogExisted= */ !catalogLines.isEmpty());
        writer.writeCatalog();
        if (toleratesLoss) {
            firstDisk.delete(ACCEPT_FILE);
            firstDisk.syncDirectory("");
        }
        var failures = writer.stampAll(identities);
        writer.writeCatalog();
        if (!failures.isEmpty()) {
            throw new IOException(String.join("; ", failures));
        }
    }

    private void addNewIdentities(Randomness random) {
        for (var directory : directories) {
            if (directory.needsIdentity() && !hasIdentity(directory)) {
                var identity = new IdentityFile(randomId(random), directory, /* content= */ Optional.empty());
                catalog.put(identity, DirectoryCatalog.NOT_STAMPED);
                identities.add(identity);
            }
        }
    }

    private boolean hasIdentity(IdentityDirectory directory) {
        return identities.stream().anyMatch(identity -> identity.directory().equals(directory));
    }

    private static String randomId(Randomness random) {
        return Long.toHexString(random.nextLong());
    }
}
