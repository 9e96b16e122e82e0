package io.ringsim.runtime.filesystem;

import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardOpenOption;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The file system of one {@link Disk}. The directory that {@code Simulation.directory} returns is a child of its root.
 */
public final class VirtualFileSystem extends FileSystem {
    private final VirtualFileSystemProvider provider;

    public VirtualFileSystem(Disk disk) {
        this.provider = new VirtualFileSystemProvider(disk);
    }

    /** Returns whether a file that is opened with these options can be written. */
    public static boolean isWritable(Collection<?> options) {
        return options.contains(StandardOpenOption.WRITE) || options.contains(StandardOpenOption.APPEND);
    }

    /** Returns whether the path belongs to a simulated directory. */
    public static boolean isSimulated(Path path) {
        return path instanceof VirtualPath;
    }

    /** Closes all open files, because their process has ended. */
    public void closeChannels() {
        provider.closeChannels();
    }

    static UnsupportedOperationException unsupported(String feature, String remedy) {
        return new UnsupportedOperationException("a simulated directory does not support " + feature + ": " + remedy);
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public Path getPath(String first, String... more) {
        return new VirtualPath(this, Path.of(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String syntaxAndPattern) {
        var matcher = FileSystems.getDefault().getPathMatcher(syntaxAndPattern);
        return path -> path instanceof VirtualPath virtual && matcher.matches(virtual.syntax());
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Collections.singleton("basic");
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return List.of();
    }

    @Override
    public void close() {
        throw unsupported("close", "it ends with its simulation");
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw unsupported("owners", "do not set them in a simulation");
    }

    @Override
    public WatchService newWatchService() {
        throw unsupported("a WatchService", "list the directory with a timer");
    }
}
