package io.ringsim.host.disk;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.cluster.RunTimes;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.SnapshotFiles;
import io.ringsim.storage.commitlog.CommitLog;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Inventory;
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
    /** A copy of a directory is recognized as old if the host has run for this long since. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final DirectorySettings settings;
    private final HostDisks disks;
    private final Logger log;
    private final Clock clock;
    private final Randomness random;

    /** The nodes that have started before. Their directories may have vanished since the last check. */
    private final Set<NodeId> prepared = new TreeSet<>();

    private Optional<DirectoryIdentities> identities = Optional.empty();
    private DirectoryIdentities.Head head;
    private boolean isStarting = true;
    private String failure = "";

    public DirectoryKeeper(DirectorySettings settings, HostDisks disks, ActorSystem<?> system, Logger log)
            throws IOException {
        this.head = DirectoryIdentities.Head.of(disks.ofHost());
        this.settings = settings;
        this.disks = disks;
        this.log = log;
        this.clock = Clock.of(system);
        this.random = Randomness.of(system, "directories of " + settings.name() + " " + clock.nanos());
    }

    /** Returns an actor that calls {@link #keep} periodically, and passes each result to the callback. */
    public Behavior<Duration> periodically(Consumer<Optional<String>> checked) {
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(INTERVAL, INTERVAL);
            return Behaviors.receiveMessage(tick -> {
                checked.accept(keep());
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
                } catch (IOException failed) {
                    log.warn("{} cannot fsync its commit log before the replay: {}", node, failed.getMessage());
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

    /** Forgets what the directories should contain, if the operator has accepted them as they are. Must precede the start of the nodes. */
    public void forgetIfAccepted() throws IOException {
        if (DirectoryIdentities.isAccepted(disks)) {
            RunTimes.reset(disks.ofHost());
            for (var node : DirectoryIdentities.nodes(settings, disks)) {
                Inventory.delete(disks.of(node).disk());
            }
        }
    }

    /**
     * Prepares the directories of a node that is about to start.
     *
     * @throws IOException if the host must not use its directories, or a new one cannot be given an identity
     */
    public synchronized void prepare(NodeId node) throws IOException {
        if (!prepared.add(node) || !isProtected(node)) {
            keep();
        }
        if (!isProtected(node)) {
            throw new IOException(failure);
        }
    }

    private boolean isProtected(NodeId node) {
        return identities.filter(directories -> directories.protects(node)).isPresent();
    }

    private DirectoryIdentities read() throws IOException {
        var read = DirectoryIdentities.read(settings, disks, isStarting);
        head = read.headAfter(head);
        return read;
    }

    /** Makes all copies invalid that were taken while the nodes ran. */
    public synchronized void finish() {
        if (identities.isPresent()) {
            keep();
        }
    }

    /** Returns why the host must not use its directories, if it must not. Other failures are logged, and retried. */
    synchronized Optional<String> keep() {
        var before = failure;
        failure = "";
        try {
            identities = Optional.empty();
            var read = read();
            if (read.isAccepted()) {
                log.warn("{} accepts its directories as they are; {}", settings.name(), DirectoryIdentities.REPAIR);
            }
            attempt(() -> read.advance(clock.instant(), random));
            identities = Optional.of(read());
            isStarting = identities.get().isAccepted();
            for (var root : disks.roots(settings.directory())) {
                for (var node : DirectoryIdentities.nodes(settings, disks)) {
                    attempt(() -> Reserve.fill(root.disks().of(node).disk(), disks.reserveBytes()));
                }
            }

        } catch (DataFormat.Unsupported refused) {
            failure = String.valueOf(refused.getMessage());
            return Optional.of(failure);
        } catch (IOException failed) {
            failure = String.valueOf(failed.getMessage());
        }
        if (before.isEmpty() && !failure.isEmpty()) {
            log.warn(
                    "{} cannot update the identities of its directories or its reserved space, retrying: {}",
                    settings.name(),
                    failure);
        }
        return Optional.empty();
    }

    private void attempt(Reserve.Write write) {
        try {
            write.run();
        } catch (IOException failed) {
            failure = failure.isEmpty() ? String.valueOf(failed.getMessage()) : failure;
        }
    }

    /** Deletes a node's files below the directory, except its record, identities, reserved space and snapshots. */
    public static void deleteData(Disk disk, String directory) throws IOException {
        for (var name : disk.list(directory)) {
            var path = (directory.isEmpty() ? "" : directory + "/") + name.replace("/", "");
            if (name.endsWith("/") && !path.equals(Reserve.DIRECTORY) && !path.equals(SnapshotFiles.ROOT)) {
                deleteData(disk, path);
            }
            boolean isKept = name.endsWith("/")
                    ? !disk.list(path).isEmpty()
                    : path.equals(NodeRecordFile.NAME) || name.startsWith(DirectoryIdentities.PREFIX);
            if (!isKept) {
                disk.delete(path);
            }
        }
        disk.syncDirectory(directory);
    }
}
