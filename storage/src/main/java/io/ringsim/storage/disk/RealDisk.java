package io.ringsim.storage.disk;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.disk.DiskPath;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A {@link Disk} backed by a directory of the local file system. Thread-safe.
 *
 * <p>When this class creates a directory, it fsyncs the parent at once. Where the file system has POSIX permissions,
 * only the owner can access the files and directories that this class creates.
 *
 * <p>While an instance holds the {@link #lock}, its operations on paths fail if the root is no longer the directory that
 * it locked. It therefore never writes to a bare mount point. Open files remain usable.
 *
 * <p>Do not interrupt threads that use the disk. An interrupt closes the file that the thread is reading or writing,
 * for all threads that share it. The interrupted write may be partly applied, and every later operation on that open
 * file throws.
 */
@RealWorld("accesses the real file system")
public final class RealDisk implements Disk {
    /** The name of the file that {@link #lock} leaves in the root directory. */
    public static final String LOCK = "lock";

    private static final int PID_BYTES = 20;
    private static final String LOCKED_BY_THIS_PROCESS =
            ": the data directory is already locked by this process; give each node its own directory";
    private static final Set<PosixFilePermission> PRIVATE_FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> PRIVATE_DIRECTORY = PosixFilePermissions.fromString("rwx------");

    /**
     * The directories that this process has locked. A second attempt must fail without opening the lock file, because on
     * POSIX, closing any channel of a file releases the lock that the process holds on it.
     */
    private static final Set<Path> LOCKED_DIRECTORIES = ConcurrentHashMap.newKeySet();

    private final Path root;
    private final SchemaNames schemaNames;

    /** The device and inode of the root while this instance holds the lock, and empty at other times. */
    private volatile Optional<String> lockedRootKey = Optional.empty();

    private RealDisk(Path root) {
        this.root = root;
        this.schemaNames = new SchemaNames(root);
    }

    /** Returns a disk rooted at the directory, and creates the directory if it does not exist. */
    public static RealDisk at(Path root) throws IOException {
        var disk = of(root);
        try {
            makeDirectory(disk.root);
        } catch (IOException cause) {
            throw translateWriteFailure(root.toString(), cause, root);
        }
        return disk;
    }

    /** Returns a disk rooted at the directory. A missing directory is empty, until a file or a lock creates it. */
    public static RealDisk of(Path root) {
        return new RealDisk(root.toAbsolutePath());
    }

    @Override
    public DiskFile create(String path) throws IOException {
        try {
            if (SchemaNames.isBelowData(path)) {
                // SchemaNames needs the data directory to find out whether the file system ignores case.
                makeDirectory(resolve(SchemaNames.DATA));
            }
            return wrap(path, createChannel(resolve(path)));
        } catch (IOException cause) {
            throw translateWriteFailure(path, cause, root);
        }
    }

    /**
     * Creates the file. Parent directories are rarely missing, so they are created only after a first attempt fails.
     */
    private static FileChannel createChannel(Path file) throws IOException {
        try {
            return openPrivate(file, StandardOpenOption.CREATE_NEW);
        } catch (NoSuchFileException noDirectory) {
            makeDirectory(parent(file));
            return openPrivate(file, StandardOpenOption.CREATE_NEW);
        }
    }

    private static FileChannel openPrivate(Path file, StandardOpenOption creation) throws IOException {
        var options = EnumSet.of(creation, StandardOpenOption.READ, StandardOpenOption.WRITE);
        return FileChannel.open(file, options, attributes(file, PRIVATE_FILE));
    }

    private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> permissions) {
        return PlatformFiles.isPosix(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)}
                : new FileAttribute<?>[0];
    }

    /**
     * Closes the root directory to other users, which also protects any older files in it. A directory that everyone
     * may write to, such as {@code /tmp}, is shared on purpose and is left unchanged.
     *
     * @throws IOException if the permissions cannot be changed, for example because another user owns the directory
     */
    public void makePrivate() throws IOException {
        if (PlatformFiles.isPosix(root)) {
            var permissions = Files.getPosixFilePermissions(root);
            boolean isShared = permissions.contains(PosixFilePermission.OTHERS_WRITE);
            if (!isShared && !PRIVATE_DIRECTORY.containsAll(permissions)) {
                permissions.retainAll(PRIVATE_DIRECTORY);
                Files.setPosixFilePermissions(root, permissions);
            }
        }
    }

    @Override
    public DiskFile open(String path) throws IOException {
        return open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    @Override
    public DiskFile openRead(String path) throws IOException {
        return open(path, StandardOpenOption.READ);
    }

    private DiskFile open(String path, OpenOption... options) throws IOException {
        var file = resolve(path);
        try {
            if (Files.isDirectory(file)) {
                throw new FileSystemException(path, null, "is a directory");
            }
            if (!isSpecial(file)) {
                return wrap(path, FileChannel.open(file, options));
            }
        } catch (IOException cause) {
            throw translateFailure(path, cause);
        }
        throw new CorruptFileException(
                path, path + " is a pipe, a device, or a broken or looping link", "replace it with a regular file");
    }

    /** Returns true unless the entry is a regular file or links to one. Opening a pipe would block for ever. */
    private static boolean isSpecial(Path file) throws IOException {
        var entry = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return entry.isSymbolicLink() ? !Files.isRegularFile(file) : entry.isOther();
    }

    /** Returns the absolute path of an existing file or directory, with all symbolic links resolved. */
    public Path realPath(String path) throws IOException {
        return resolve(path).toRealPath();
    }

    /** Disables memory mapping on Windows, which cannot delete a file while it is mapped. */
    private RealFile wrap(String path, FileChannel channel) {
        return new RealFile(root, path, channel, !PlatformFiles.isWindows(root));
    }

    @Override
    public boolean exists(String path) throws IOException {
        return Files.exists(resolve(path));
    }

    @Override
    public List<String> list(String directory) throws IOException {
        var names = new ArrayList<String>();
        try (var entries = Files.newDirectoryStream(resolve(directory))) {
            for (var entry : entries) {
                names.add(schemaNames.listedName(directory, fileName(entry)) + (Files.isDirectory(entry) ? "/" : ""));
            }
        } catch (NoSuchFileException missing) {
            return List.of();
        } catch (IOException cause) {
            throw translateFailure(directory, cause);
        }
        if (directory.equals(DiskPath.ROOT)) {
            names.remove(LOCK);
        }
        names.sort(null);
        return Collections.unmodifiableList(names);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        try {
            PlatformFiles.replace(resolve(from), resolve(to));
        } catch (IOException cause) {
            throw translateWriteFailure(from, cause, root);
        }
    }

    @Override
    public void link(String existing, String link) throws IOException {
        try {
            makeDirectory(parent(resolve(link)));
            Files.createLink(resolve(link), resolve(existing));
        } catch (UnsupportedOperationException unsupported) {
            throw new IOException(link + ": the file system has no hard links", unsupported);
        } catch (IOException cause) {
            throw translateWriteFailure(link, cause, root);
        }
    }

    @Override
    public void delete(String path) throws IOException {
        try {
            Files.deleteIfExists(resolve(path));
        } catch (IOException cause) {
            throw translateFailure(path, cause);
        }
    }

    @Override
    public void syncDirectory(String directory) throws IOException {
        try {
            PlatformFiles.syncDirectory(resolve(directory));
        } catch (IOException cause) {
            throw translateFailure(directory, cause);
        }
    }

    @Override
    public long freeBytes() throws IOException {
        try {
            return Files.getFileStore(root).getUsableSpace();
        } catch (IOException cause) {
            throw translateFailure(root.toString(), cause);
        }
    }

    @Override
    public Map<Object, Long> freeBytesByVolume() throws IOException {
        return Collections.singletonMap(Files.getFileStore(root), freeBytes());
    }

    @Override
    public Closeable lock() throws IOException {
        var directory = at(root).root.toRealPath(); // at() creates the directory if it is missing.
        if (!LOCKED_DIRECTORIES.add(directory)) {
            throw new IOException(root.resolve(LOCK) + LOCKED_BY_THIS_PROCESS);
        }
        try {
            schemaNames.check();
            var channel = acquireLockFile();
            lockedRootKey = readRootKey();
            return () -> {
                if (channel.isOpen()) {
                    lockedRootKey = Optional.empty();
                    channel.close();
                    LOCKED_DIRECTORIES.remove(directory);
                }
            };
        } catch (IOException cause) {
            LOCKED_DIRECTORIES.remove(directory);
            throw cause;
        }
    }

    /** Locks the lock file and writes the id of this process into it. Closing the returned channel releases the lock. */
    private FileChannel acquireLockFile() throws IOException {
        var file = root.resolve(LOCK);
        FileChannel channel;
        try {
            channel = openPrivate(file, StandardOpenOption.CREATE);
        } catch (IOException cause) {
            throw translateFailure(file.toString(), cause);
        }
        try {
            // The lock starts after the process id, because Windows forbids reading a locked region.
            boolean isAcquired = channel.tryLock(PID_BYTES, /* size= */ 1, /* shared= */ false) != null;
            if (isAcquired) {
                writeOwner(channel);
                return channel;
            }
        } catch (OverlappingFileLockException overlapping) {
            channel.close();
            throw new IOException(file + LOCKED_BY_THIS_PROCESS, overlapping);
        } catch (IOException cause) {
            channel.close();
            throw translateFailure(file.toString(), cause);
        }
        try (channel) {
            throw new IOException(file + ": process " + readOwner(channel)
                    + " has locked the data directory; stop that process, or use another directory");
        }
    }

    private void writeOwner(FileChannel channel) throws IOException {
        try {
            channel.truncate(channel.write(StandardCharsets.US_ASCII.encode(
                    Long.toString(ProcessHandle.current().pid()))));
        } catch (IOException cause) {
            // The id only improves an error message, and a host must start on a full disk.
            if (!SystemErrors.isDiskFull(cause, root)) {
                throw cause;
            }
        }
    }

    private static String readOwner(FileChannel channel) throws IOException {
        var pid = ByteBuffer.allocate(PID_BYTES);
        channel.read(pid, 0);
        return StandardCharsets.US_ASCII.decode(pid.flip()).toString();
    }

    /** Returns the file that a path refers to. Throws if the root has been replaced since this instance locked it. */
    private Path resolve(String path) throws IOException {
        var lockedKey = lockedRootKey;
        if (lockedKey.isPresent() && !lockedKey.equals(readRootKey())) {
            throw new IOException(root + " was unmounted, moved or replaced while it was in use; put it back");
        }
        return schemaNames.resolve(DiskPath.requireValid(path));
    }

    /** Returns the device and inode of the root, or empty if it is missing. On Windows, all directories have one key. */
    private Optional<String> readRootKey() throws IOException {
        try {
            return Optional.of(String.valueOf(
                    Files.readAttributes(root, BasicFileAttributes.class).fileKey()));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    private static void makeDirectory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        var parentDirectory = parent(directory);
        makeDirectory(parentDirectory);
        try {
            Files.createDirectory(directory, attributes(directory, PRIVATE_DIRECTORY));
        } catch (FileAlreadyExistsException exists) {
            // Another thread created the directory, but may not have fsynced the parent yet.
            if (!Files.isDirectory(directory)) {
                throw exists;
            }
        }
        PlatformFiles.syncDirectory(parentDirectory);
    }

    private static Path parent(Path file) throws IOException {
        var parent = file.getParent();
        if (parent == null) {
            throw new NoSuchFileException(file.toString());
        }
        return parent;
    }

    private static String fileName(Path file) {
        var name = file.getFileName();
        return name == null ? "" : name.toString();
    }

    /**
     * Translates an I/O error into an exception that names the path. A full or read-only disk gets a specific exception
     * type.
     */
    static IOException translateFailure(String path, IOException cause) {
        if (SystemErrors.isDiskFull(cause)) {
            return withCause(new NoSpaceLeftException(path), cause);
        }
        if (SystemErrors.isReadOnly(cause)) {
            return withCause(new ReadOnlyDiskException(path), cause);
        }
        if (cause instanceof NoSuchFileException) {
            return withCause(new NoSuchFileException(path, null, "no such file"), cause);
        }
        if (cause instanceof FileAlreadyExistsException) {
            return withCause(new FileAlreadyExistsException(path, null, "file already exists"), cause);
        }
        if (cause instanceof NotDirectoryException) {
            return withCause(
                    new FileSystemException(
                            cause.getMessage(), null, "this path, or one above it, is a file instead of a directory"),
                    cause);
        }
        if (cause instanceof DirectoryNotEmptyException) {
            return withCause(new FileSystemException(path, null, "the directory is not empty"), cause);
        }
        if (cause instanceof ClosedByInterruptException) {
            return new IOException(
                    path + ": the file was closed because a thread was interrupted while using it", cause);
        }
        return withCause(new FileSystemException(path, null, describe(cause)), cause);
    }

    /** Translates the error of an operation that needs space on the disk of the given directory. */
    static IOException translateWriteFailure(String path, IOException cause, Path directory) {
        return SystemErrors.isDiskFull(cause, directory)
                ? withCause(new NoSpaceLeftException(path), cause)
                : translateFailure(path, cause);
    }

    private static String describe(IOException cause) {
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    private static IOException withCause(IOException failure, IOException cause) {
        failure.initCause(cause);
        return failure;
    }
}
