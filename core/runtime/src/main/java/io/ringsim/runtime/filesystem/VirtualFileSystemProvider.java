package io.ringsim.runtime.filesystem;

import static io.ringsim.runtime.filesystem.VirtualFileSystem.unsupported;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import io.ringsim.runtime.disk.DiskPath;
import io.ringsim.runtime.disk.FileContents;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Implements the operations of {@link Files} on one {@link Disk}, with the checks and exceptions of Linux. */
final class VirtualFileSystemProvider extends FileSystemProvider {
    private final Disk disk;
    private final List<VirtualFileChannel> openChannels = new ArrayList<>();

    VirtualFileSystemProvider(Disk disk) {
        this.disk = disk;
    }

    void closeChannels() {
        List.copyOf(openChannels).forEach(VirtualFileChannel::abort);
    }

    private static String diskPath(Path path) {
        return ((VirtualPath) path).diskPath();
    }

    /**
     * Returns the file at a path, or null if the path is a directory.
     *
     * @throws NoSuchFileException if nothing exists at the path
     */
    private @Nullable FileContents requireFileOrDirectory(Path path) throws IOException {
        if (disk.names().isDirectory(diskPath(path))) {
            return null;
        }
        return disk.names().find(diskPath(path)).orElseThrow(() -> new NoSuchFileException(path.toString()));
    }

    private boolean exists(Path path) {
        return disk.names().isDirectory(diskPath(path))
                || disk.names().find(diskPath(path)).isPresent();
    }

    /** Checks that an entry can be added at the path. */
    private void checkCanCreate(Path path) throws IOException {
        if (exists(path)) {
            throw new FileAlreadyExistsException(path.toString());
        }
        if (!disk.names().isDirectory(DiskPath.parent(diskPath(path)))) {
            throw new NoSuchFileException(path.toString());
        }
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        rejectAttributes(attributes);
        boolean conflictsWithAppend = options.contains(READ) || options.contains(TRUNCATE_EXISTING);
        if (options.contains(APPEND) && conflictsWithAppend) {
            throw new IllegalArgumentException("APPEND cannot be combined with READ or TRUNCATE_EXISTING");
        }
        var file = VirtualFileSystem.isWritable(options) ? openForWriting(path, options) : requireFileOrDirectory(path);
        if (options.contains(DELETE_ON_CLOSE)) {
            delete(path); // on Linux, the JDK deletes the file when it is opened
        }
        return new VirtualFileChannel(disk, openChannels, diskPath(path), file, options);
    }

    private FileContents openForWriting(Path path, Set<? extends OpenOption> options) throws IOException {
        boolean createsMissingFile = options.contains(CREATE) && !exists(path);
        FileContents file;
        if (options.contains(CREATE_NEW) || createsMissingFile) {
            checkCanCreate(path);
            file = disk.create(diskPath(path));
        } else {
            file = requireFileOrDirectory(path);
        }
        if (file == null) {
            throw new FileSystemException(path.toString(), null, "Is a directory");
        }
        if (options.contains(TRUNCATE_EXISTING)) {
            disk.truncate(file, 0);
        }
        return file;
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public AsynchronousFileChannel newAsynchronousFileChannel(
            Path path, Set<? extends OpenOption> options, ExecutorService executor, FileAttribute<?>... attributes) {
        throw unsupported("asynchronous channels", "use a FileChannel on a blocking dispatcher");
    }

    /** Lists the entries in a random order, because the order of a real directory is unspecified. */
    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        if (requireFileOrDirectory(directory) != null) {
            throw new NotDirectoryException(directory.toString());
        }
        var entries = new ArrayList<Path>();
        for (var name : disk.names().list(diskPath(directory))) {
            if (filter.accept(directory.resolve(name))) {
                entries.add(directory.resolve(name));
            }
        }
        disk.shuffle(entries);
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return entries.iterator();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        rejectAttributes(attributes);
        checkCanCreate(directory);
        disk.createDirectory(diskPath(directory));
    }

    @Override
    public void delete(Path path) throws IOException {
        if (requireFileOrDirectory(path) == null && !disk.names().isEmpty(diskPath(path))) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        disk.delete(diskPath(path));
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        boolean isDirectory = requireFileOrDirectory(source) == null;
        if (isSameFile(source, target)) {
            return;
        }
        if (List.of(options).contains(REPLACE_EXISTING)) {
            Files.deleteIfExists(target);
        }
        if (isDirectory) {
            createDirectory(target);
        } else {
            Files.write(target, Files.readAllBytes(source), CREATE_NEW);
        }
    }

    /**
     * Renames a file. Like the JDK, a move with {@code REPLACE_EXISTING} but without {@code ATOMIC_MOVE} deletes the
     * target first, so a crash may leave no file at the target path.
     */
    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        var file = requireFileOrDirectory(source);
        if (file == null) {
            throw unsupported("moving a directory", "move the files in it");
        }
        if (isSameFile(source, target)) {
            return;
        }
        boolean isAtomic = List.of(options).contains(ATOMIC_MOVE);
        if (!isAtomic && List.of(options).contains(REPLACE_EXISTING)) {
            Files.deleteIfExists(target);
        }
        boolean replacesFileAtomically =
                isAtomic && disk.names().find(diskPath(target)).isPresent();
        if (!replacesFileAtomically) {
            checkCanCreate(target);
        }
        disk.rename(diskPath(source), diskPath(target), file);
    }

    @Override
    public boolean isSameFile(Path path, Path other) {
        return path.getFileSystem().equals(other.getFileSystem())
                && diskPath(path).equals(diskPath(other));
    }

    @Override
    public boolean isHidden(Path path) {
        return DiskPath.name(diskPath(path)).startsWith(".");
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        requireFileOrDirectory(path);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        if (type != BasicFileAttributes.class) {
            throw unsupportedAttributes();
        }
        var file = requireFileOrDirectory(path);
        return type.cast(new Attributes(file == null, file == null ? 0 : file.size(), diskPath(path)));
    }

    private record Attributes(boolean isDirectory, long size, Object fileKey) implements BasicFileAttributes {
        @Override
        public boolean isRegularFile() {
            return !isDirectory;
        }

        @Override
        public boolean isSymbolicLink() {
            return false;
        }

        @Override
        public boolean isOther() {
            return false;
        }

        @Override
        public FileTime lastModifiedTime() {
            throw unsupportedAttributes();
        }

        @Override
        public FileTime lastAccessTime() {
            throw unsupportedAttributes();
        }

        @Override
        public FileTime creationTime() {
            throw unsupportedAttributes();
        }
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        if (type == BasicFileAttributeView.class) {
            throw unsupportedAttributes();
        }
        return null; // callers ask this to find out whether there are POSIX or DOS attributes
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
        throw unsupportedAttributes();
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
        throw unsupportedAttributes();
    }

    private static void rejectAttributes(FileAttribute<?>[] attributes) {
        if (attributes.length > 0) {
            throw unsupportedAttributes();
        }
    }

    private static UnsupportedOperationException unsupportedAttributes() {
        return unsupported(
                "times, permissions or named attributes",
                "keep such data in a file, and use Files.copy instead of a move from another disk");
    }

    @Override
    public FileStore getFileStore(Path path) {
        throw unsupported("a FileStore", "handle the IOException of a full disk instead");
    }

    @Override
    public String getScheme() {
        return "ringsim";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        return getFileSystem(uri);
    }

    @Override
    public Path getPath(URI uri) {
        return getFileSystem(uri).getPath(uri.getPath());
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        throw unsupported("a URI", "call simulation.directory");
    }
}
