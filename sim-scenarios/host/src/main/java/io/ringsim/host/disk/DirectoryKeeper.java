package io.ringsim.host.disk;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.cluster.RunTimes;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.MissingData;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.SnapshotFiles;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.engine.StorageEngine;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Keeps the directories of a running host in order: checks and advances their {@link DirectoryIdentities}, and refills the
 * {@link Reserve} of each node. Thread-safe; all methods block on the disk.
 *
 * <p>A directory that cannot be written keeps its old stamp, so a host starts on a full disk. A file that has vanished
 * is never recreated. After a failed check, the nodes stop until a check passes. The process does not exit, because its
 * next start would take a bare mount point for a new host.
 */
public final class DirectoryKeeper {
    /**
     * The time between two checks. A copy of a directory is recognized as old once the host has run this much longer.
     */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final DirectorySettings settings;
    private final HostDisks disks;
    private final Logger log;
    private final Clock clock;
    private final Randomness random;

    /** The nodes that have started before. Their directories may have vanished since the last check. */
    private final Set<NodeId> preparedNodes = new TreeSet<>();

    /** The identities as the latest check has read them; empty before the first check, and if the reading failed. */
    private Optional<DirectoryIdentities> identities = Optional.empty();

    /** The head of the catalog as it was last read; empty if there was no valid head. */
    private Optional<DirectoryCatalog.Head> head;

    /** Whether an operator's acceptance of the directories still applies. It does so only at the start of the host. */
    private boolean mayAccept = true;
    /** The first error of the latest check, or an empty string if it had none. */
    private String lastFailure = "";

    public DirectoryKeeper(DirectorySettings settings, HostDisks disks, ActorSystem<?> system, Logger log)
            throws IOException {
        this.head = DirectoryCatalog.Head.read(disks.ofHost());
        this.settings = settings;
        this.disks = disks;
        this.log = log;
        this.clock = Clock.of(system);
        this.random = Randomness.of(system, "directories of " + settings.name() + " " + clock.nanos());
    }

    /** Returns an actor that calls {@link #checkAndAdvance} periodically, and passes each result to the callback. */
    public Behavior<Duration> periodicCheckBehavior(Consumer<Optional<String>> onChecked) {
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(INTERVAL, INTERVAL);
            return Behaviors.receiveMessage(tick -> {
                onChecked.accept(checkAndAdvance());
                return Behaviors.same();
            });
        });
    }

    /**
     * Fsyncs the commit logs that the previous process has left. A killed process leaves acknowledged writes in the page cache,
     * and the nodes replay them only after the host has joined its cluster, which can take indefinitely.
     */
    public void syncCommitLogs() throws IOException {
        for (var root : disks.roots(settings.directory())) {
            for (var node : DirectoryIdentities.nodes(settings, disks)) {
                try {
                    syncSegments(root.disks().of(node).disk());
                } catch (IOException failure) {
                    log.warn("{} cannot fsync its commit log before the replay: {}", node, failure.getMessage());
                }
            }
        }
    }

    private static void syncSegments(Disk disk) throws IOException {
        for (var name : disk.list(StorageEngine.LOG_DIRECTORY)) {
            if (CommitLog.isSegment(name)) {
                try (var segment = disk.open(StorageEngine.LOG_DIRECTORY + "/" + name)) {
                    segment.force(true);
                }
            }
        }
    }

    /** Returns whether a release of an earlier format has written the directories, and {@link #adopt} has not run yet. */
    public boolean hasEarlierFormat() throws IOException {
        return DataFormat.isEarlier(disks.ofHost());
    }

    /**
     * Raises the {@link DataFormat} of the directories. Must precede every other write, because an earlier release could
     * misread it. Can be repeated.
     *
     * <p>Then resets the host's run-time counters and the nodes' inventories, if the operator has accepted the directories
     * as they are. Both would otherwise report the loss that the operator has accepted.
     */
    public void adopt() throws IOException {
        if (hasEarlierFormat()) {
            DataFormat.raise(disks.roots(settings.directory()).getFirst().disks());
            log.info(
                    "{} now has format {}; earlier releases refuse its directory", settings.name(), DataFormat.VERSION);
        }
        if (DirectoryIdentities.hasAcceptFile(disks)) {
            RunTimes.reset(disks.ofHost());
            for (var node : DirectoryIdentities.nodes(settings, disks)) {
                MissingData.accept(disks.of(node).disk(), settings.partitioner());
            }
        }
    }

    /**
     * Prepares the directories of a node that is about to start.
     *
     * @throws IOException if the host must not use its directories, or a new one cannot be given an identity
     */
    public synchronized void prepare(NodeId node) throws IOException {
        boolean isRestart = !preparedNodes.add(node);
        if (isRestart || !isProtected(node)) {
            checkAndAdvance();
        }
        if (!isProtected(node)) {
            throw new IOException(lastFailure);
        }
    }

    private boolean isProtected(NodeId node) {
        return identities.filter(directories -> directories.protects(node)).isPresent();
    }

    private DirectoryIdentities reloadIdentities() throws IOException {
        var current = DirectoryIdentities.read(settings, disks, mayAccept);
        head = current.readHeadSucceeding(head);
        return current;
    }

    /** Advances the identities a last time, which invalidates all copies that were taken while the nodes ran. */
    public synchronized void finish() {
        if (identities.isPresent()) {
            checkAndAdvance();
        }
    }

    /**
     * Checks and advances the identities, and refills the reserves.
     *
     * @return why the host must not use its directories, or empty if it may. Other failures are logged, and retried
     */
    synchronized Optional<String> checkAndAdvance() {
        var previousFailure = lastFailure;
        lastFailure = "";
        try {
            advanceIdentities();
            fillReserves();
        } catch (DataFormat.Unsupported unusable) {
            lastFailure = String.valueOf(unusable.getMessage());
            return Optional.of(lastFailure);
        } catch (IOException failure) {
            lastFailure = String.valueOf(failure.getMessage());
        }
        if (previousFailure.isEmpty() && !lastFailure.isEmpty()) {
            log.warn(
                    "{} cannot update the identities of its directories or its reserved space, retrying: {}",
                    settings.name(),
                    lastFailure);
        }
        return Optional.empty();
    }

    private void advanceIdentities() throws IOException {
        identities = Optional.empty();
        var current = reloadIdentities();
        if (current.toleratesLoss()) {
            log.warn("{} accepts its directories as they are; {}", settings.name(), DirectoryIdentities.REPAIR_ADVICE);
        }
        attemptWrite(() -> current.advance(clock.instant(), random));
        identities = Optional.of(reloadIdentities());
        // The acceptance stays in force only if a failed write has kept advance() from deleting the operator's file.
        mayAccept = identities.get().toleratesLoss();
    }

    private void fillReserves() throws IOException {
        for (var root : disks.roots(settings.directory())) {
            for (var node : DirectoryIdentities.nodes(settings, disks)) {
                attemptWrite(() -> Reserve.fill(root.disks().of(node).disk(), disks.reserveBytes()));
            }
        }
    }

    /** Runs a write, and records its failure in {@link #lastFailure} unless this check has already failed. */
    private void attemptWrite(Reserve.Write write) {
        try {
            write.run();
        } catch (IOException failure) {
            if (lastFailure.isEmpty()) {
                lastFailure = String.valueOf(failure.getMessage());
            }
        }
    }

    /** Deletes a node's files below the directory, except its record, identities, reserved space and snapshots. */
    public static void deleteData(Disk disk, String directory) throws IOException {
        for (var name : disk.list(directory)) {
            var path = (directory.isEmpty() ? "" : directory + "/") + name.replace("/", "");
            boolean isDirectory = name.endsWith("/");
            boolean isReserveOrSnapshots = path.equals(Reserve.DIRECTORY) || path.equals(SnapshotFiles.ROOT);
            if (isDirectory && !isReserveOrSnapshots) {
                deleteData(disk, path);
            }
            boolean isKept = isDirectory
                    ? !disk.list(path).isEmpty()
                    : path.equals(NodeRecordFile.NAME) || name.startsWith(IdentityFile.PREFIX);
            if (!isKept) {
                disk.delete(path);
            }
        }
        disk.syncDirectory(directory);
    }
}
