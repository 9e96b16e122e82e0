package io.ringsim.runtime;

import io.ringsim.runtime.disk.DiskPath;
import io.ringsim.runtime.disk.FileContents;
import io.ringsim.runtime.disk.FileNames;
import io.ringsim.runtime.filesystem.Disk;
import io.ringsim.runtime.filesystem.VirtualFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The disk behind one {@link Simulation#directory}. It adds an owner, latency and faults to the crash model of
 * {@link FileNames}. The test's own operations take no time, never fail, and are durable at once.
 */
final class VirtualDisk implements Disk {
    /** The name of the wait in which an operation blocks. */
    static final String WAIT = "disk I/O";

    private static final Duration MIN_FSYNC = Duration.ofMillis(1);
    private static final Duration MAX_FSYNC = Duration.ofMillis(5);
    private static final Duration MIN_SLOW = Duration.ofMillis(10);
    private static final Duration MAX_SLOW = Duration.ofSeconds(5);
    private static final double FAILURE_PROBABILITY = 0.25;

    /** The bytes that a full disk may still accept, so that a write can be cut short. */
    private static final int MAX_LAST_BYTES = 64;

    /** The error of an operation that an injected fault has failed. */
    static final class InjectedError extends IOException {
        private static final long serialVersionUID = 1L;

        private InjectedError(String path, String problem) {
            super("/" + path + ": " + problem);
        }
    }

    private record Fault(RandomFault kind, long endNanos) {}

    final String name;
    private final World world;
    private final Randomness random;
    private final VirtualFileSystem fileSystem;
    private final Path directory;
    private final List<Fault> faults = new ArrayList<>();
    private FileNames names = new FileNames(/* losesAllUnsynced= */ false);
    private @Nullable VirtualProcess owner;
    private long freeBytes; // while the disk is full
    private boolean failsOnlyFsync; // while the disk is failing

    VirtualDisk(World world, String name) {
        this.world = world;
        this.name = name;
        this.random = world.randomness.fork("disk " + name);
        this.fileSystem = new VirtualFileSystem(this);
        this.directory = fileSystem.getPath("/" + name);
        names.createDirectory(name);
        names.sync(DiskPath.ROOT);
    }

    Path directory() {
        return directory;
    }

    @Override
    public FileNames names() {
        claimForCaller(); // rejects an external thread, and makes the calling process the owner
        return names;
    }

    // ---- operations

    /** Shuffles a listing. The test's listings stay sorted, so that inspecting a disk does not change the run. */
    @Override
    public void shuffle(List<Path> entries) {
        if (claimForCaller() != null) {
            random.shuffle(entries);
        }
    }

    @Override
    public FileContents create(String path) throws IOException {
        changeEntry(path, /* needsSpace= */ true, () -> names.create(path, Optional.empty()));
        return names.find(path).orElseThrow();
    }

    @Override
    public void createDirectory(String path) throws IOException {
        changeEntry(path, /* needsSpace= */ true, () -> names.createDirectory(path));
    }

    @Override
    public void rename(String from, String to, FileContents file) throws IOException {
        changeEntry(to, /* needsSpace= */ false, () -> names.rename(from, to, file));
    }

    @Override
    public void delete(String path) throws IOException {
        var file = names.find(path);
        Runnable deletion = file.isPresent() ? () -> names.delete(path, file.get()) : () -> names.deleteDirectory(path);
        changeEntry(path, /* needsSpace= */ false, deletion);
    }

    /**
     * Changes a directory entry, unless a fault fails the operation. This never blocks, so no other turn can invalidate
     * what the caller has checked about the entries.
     */
    private void changeEntry(String path, boolean needsSpace, Runnable change) throws IOException {
        var process = claimForWriter();
        if (process != null) {
            maybeFail(process, path);
            if (needsSpace && hasFault(RandomFault.DISK_FULL)) {
                throw reportNoSpace(process, path);
            }
        }
        change.run();
        if (process == null) {
            names.sync(DiskPath.parent(path));
        }
    }

    @Override
    public void beginTransfer(String path, boolean isWrite) throws IOException {
        var process = isWrite ? claimForWriter() : claimForCaller();
        if (process != null) {
            world.faults.onActivity("disk I/O", process);
            block(process, slowNanos());
            maybeFail(process, path);
        }
    }

    @Override
    public int write(String path, FileContents file, long position, ByteBuffer from) throws IOException {
        var process = claimForWriter();
        int length = from.remaining();
        if (length == 0) {
            return 0;
        }
        if (process != null && hasFault(RandomFault.DISK_FULL)) {
            long overwritten = Math.max(0, file.size() - position);
            length = (int) Math.min(length, overwritten + freeBytes);
            freeBytes -= Math.max(0, length - overwritten);
            if (length == 0) {
                throw reportNoSpace(process, path);
            }
            if (length < from.remaining()) {
                recordFault(process, "/" + path + ": SHORT WRITE of " + length + " of " + from.remaining() + " bytes");
            }
        }

        var bytes = new byte[length];
        from.get(bytes);
        modify(file, () -> file.write(position, bytes));
        return length;
    }

    @Override
    public void truncate(FileContents file, long size) {
        modify(file, () -> file.truncate(size));
    }

    private void modify(FileContents file, Runnable modification) {
        boolean isTest = claimForWriter() == null;
        names.modify(file, modification);
        if (isTest) {
            file.force();
        }
    }

    /**
     * Fsyncs a file, or the directory at the path if the file is null. The fsync takes effect halfway through its latency.
     * A crash in the first half thus loses the data, and a concurrent write in the second half is not made durable.
     */
    @Override
    public void force(String path, @Nullable FileContents file) throws IOException {
        var process = claimForWriter();
        long halfNanos = process == null ? 0 : (randomNanos(MIN_FSYNC, MAX_FSYNC) + slowNanos()) / 2;
        if (process != null) {
            world.events.schedule(halfNanos, () -> world.faults.onActivity("fsync", process));
            block(process, halfNanos);
        }
        if (process != null && hasFault(RandomFault.DISK_FAILURE)) {
            if (file != null) {
                file.failForce();
            }
            throw reportError(process, path, "Input/output error in fsync");
        }
        if (file == null) {
            names.sync(path);
        } else {
            file.force();
        }
        block(process, halfNanos);
    }

    private void block(@Nullable VirtualProcess process, long nanos) {
        if (process != null && nanos > 0) {
            world.await(() -> false, nanos, WAIT);
            if (process.hasCrashed()) {
                throw new SimulatedThread.Unwind();
            }
        }
    }

    private long randomNanos(Duration min, Duration max) {
        return (long) FaultChoices.logUniform((double) min.toNanos(), (double) max.toNanos(), random);
    }

    // ---- the owner

    /**
     * Makes the process of the running code the owner of the disk, and returns it. Returns null for the test, whose
     * operations take no time and never fail. Throws if the caller is an external thread or its process has crashed.
     */
    private @Nullable VirtualProcess claimForCaller() {
        if (world.isClosed()) {
            return null;
        }
        if (!world.isRunningThread()) {
            throw world.pendingErrors.recordExternalCall("an operation on the simulated directory " + directory);
        }
        unwindIfCrashed();
        if (world.isInDriverProcess()) {
            return null;
        }
        var process = world.process();
        if (owner != process) {
            takeOver(process);
        }
        return process;
    }

    /**
     * Like {@link #claimForCaller}, for an operation that modifies the disk. The callback of a future, or a thread that
     * the test has started, belongs to no process. Its changes are attributed to the disk's owner, because as changes of
     * the test they would be durable at once. If the disk has no owner, the only running system becomes the owner.
     */
    private @Nullable VirtualProcess claimForWriter() {
        var process = claimForCaller();
        boolean isTest = world.isClosed() || !world.loop.isInTurn();
        if (process != null || isTest) {
            return process;
        }
        if (owner == null) {
            var systems = world.processes.running();
            if (systems.isEmpty()) {
                return null; // the test prepares the files
            }
            owner = systems.size() == 1 ? world.processes.process(systems.get(0)) : null;
        }
        if (owner == null) {
            throw world.violation("a callback or thread changes the directory " + directory + ", which no actor has"
                    + " used yet, so no crash would affect it. First use the directory in an actor, for example with"
                    + " Files.exists in Behaviors.setup");
        }
        if (owner.current().hasCrashed()) {
            throw new SimulatedThread.Unwind();
        }
        return owner.current();
    }

    @Override
    public void unwindIfCrashed() {
        var turn = world.loop.turn();
        var process = turn == null ? null : turn.origin().process();
        if (process != null && process.hasCrashed()) {
            throw new SimulatedThread.Unwind();
        }
    }

    private void takeOver(VirtualProcess process) {
        if (owner != null) {
            if (world.processes.isRunning(owner)) {
                throw world.violation(
                        process.name() + " uses the directory " + directory + " of " + owner.name()
                                + ": hosts do not share a disk. Call simulation.directory with a different name for each system");
            }
            fileSystem.closeChannels();
        }
        owner = process;
    }

    /** Returns whether the process, or an earlier incarnation of it, was the last to use this disk. */
    boolean belongsTo(VirtualProcess process) {
        return owner != null && owner.current() == process;
    }

    /** Closes the files of the owner, which has died. A power loss also discards a part of the unsynced changes. */
    void onOwnerDied(VirtualProcess process, boolean isPowerLoss) {
        fileSystem.closeChannels();
        if (!isPowerLoss) {
            return;
        }
        var namesBeforeCrash = names;
        names = namesBeforeCrash.afterCrash(random);
        if (world.recorder != null) {
            var paths = new TreeSet<>(namesBeforeCrash.paths());
            paths.addAll(names.paths());
            for (var path : paths) {
                describeLoss(namesBeforeCrash, path).ifPresent(loss -> recordFault(process, loss));
            }
        }
    }

    /** Describes what the last power loss has done to a path, and why. */
    private Optional<String> describeLoss(FileNames namesBeforeCrash, String path) {
        var writtenFile = namesBeforeCrash.find(path).orElse(null);
        var survivingFile = names.find(path).orElse(null);
        if (writtenFile == null || survivingFile == null) {
            var effect = survivingFile == null ? "LOSES the file /" : "RESTORES the old file /";
            return Optional.of(effect + path + ": a directory was not fsynced");
        }
        if (survivingFile.hasSameBytes(writtenFile)) {
            return Optional.empty();
        }
        var causes = new ArrayList<String>();
        if (writtenFile.isUnsynced(Long.MAX_VALUE)) {
            causes.add("the file was not fsynced");
        }
        if (namesBeforeCrash.isEntryUnsynced(path)) {
            causes.add("its directory was not fsynced after a rename or creation");
        }
        var size = survivingFile.size() == writtenFile.size()
                ? ""
                : ", which has " + survivingFile.size() + " bytes instead of " + writtenFile.size();
        return Optional.of("LOSES writes to /" + path + size + ": "
                + (causes.isEmpty() ? "an earlier fsync had failed" : String.join(", and ", causes)));
    }

    // ---- faults

    /** Injects a fault for the given time. Returns an action that ends it earlier. */
    Runnable inject(RandomFault kind, long nanos) {
        if (kind == RandomFault.DISK_FULL) {
            freeBytes = random.nextBoolean() ? 0 : random.nextInt(MAX_LAST_BYTES);
        }
        if (kind == RandomFault.DISK_FAILURE) {
            failsOnlyFsync = random.nextBoolean(); // other errors would hide code that ignores a failed fsync
        }
        var fault = new Fault(kind, world.deadlineAfter(nanos));
        faults.add(fault);
        return () -> faults.remove(fault);
    }

    /** Returns the nanoseconds until all faults of this kind have ended, or 0 if there is none. */
    long nanosLeft(RandomFault kind) {
        long nanos = 0;
        for (var fault : faults) {
            if (fault.kind == kind) {
                nanos = Math.max(nanos, fault.endNanos - world.clock.nanos());
            }
        }
        return nanos;
    }

    private boolean hasFault(RandomFault kind) {
        return nanosLeft(kind) > 0;
    }

    private long slowNanos() {
        long faultNanos = nanosLeft(RandomFault.DISK_SLOW);
        return faultNanos == 0 ? 0 : Math.min(faultNanos, randomNanos(MIN_SLOW, MAX_SLOW));
    }

    private void maybeFail(VirtualProcess process, String path) throws IOException {
        boolean mayFail = hasFault(RandomFault.DISK_FAILURE) && !failsOnlyFsync;
        if (mayFail && random.withProbability(FAILURE_PROBABILITY)) {
            throw reportError(process, path, "Input/output error");
        }
    }

    private IOException reportNoSpace(VirtualProcess process, String path) {
        return reportError(process, path, "No space left on device");
    }

    /** Records an injected error, and returns the exception for the caller to throw. */
    private IOException reportError(VirtualProcess process, String path, String problem) {
        recordFault(process, "/" + path + ": " + problem);
        world.supervisor.onStorageFault(process);
        return new InjectedError(path, problem);
    }

    private void recordFault(VirtualProcess process, String description) {
        world.recordFault(process.name(), description);
    }
}
