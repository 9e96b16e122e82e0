package io.ringsim.runtime.filesystem;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A path on a {@link Disk}. Immutable.
 *
 * @param syntax a path of the default file system with the same names, which parses and combines them
 */
record VirtualPath(VirtualFileSystem system, Path syntax) implements Path {
    /** Returns the absolute path in the form that the crash model uses, without the leading slash. */
    String diskPath() {
        var names = new StringJoiner("/");
        toAbsolutePath().syntax.normalize().forEach(name -> names.add(name.toString()));
        return names.toString();
    }

    private VirtualPath wrap(Path other) {
        return new VirtualPath(system, other);
    }

    private @Nullable Path wrapNullable(@Nullable Path other) {
        return other == null ? null : wrap(other);
    }

    /**
     * Returns the path of the default file system that has the same names as the argument. The argument is a virtual
     * path, or a relative path of any file system, such as {@code Path.of("log")}.
     */
    private static Path syntaxOf(Path other) {
        if (other instanceof VirtualPath virtual) {
            return virtual.syntax;
        }
        if (other.isAbsolute()) {
            throw new ProviderMismatchException(other + " is not in a simulated directory");
        }
        return Path.of(other.toString());
    }

    @Override
    public FileSystem getFileSystem() {
        return system;
    }

    @Override
    public boolean isAbsolute() {
        return syntax.getRoot() != null;
    }

    @Override
    public @Nullable Path getRoot() {
        return wrapNullable(syntax.getRoot());
    }

    @Override
    public @Nullable Path getFileName() {
        return wrapNullable(syntax.getFileName());
    }

    @Override
    public @Nullable Path getParent() {
        return wrapNullable(syntax.getParent());
    }

    @Override
    public int getNameCount() {
        return syntax.getNameCount();
    }

    @Override
    public Path getName(int index) {
        return wrap(syntax.getName(index));
    }

    @Override
    public Path subpath(int beginIndex, int endIndex) {
        return wrap(syntax.subpath(beginIndex, endIndex));
    }

    @Override
    public boolean startsWith(Path other) {
        return other.getFileSystem().equals(system) && syntax.startsWith(syntaxOf(other));
    }

    @Override
    public boolean endsWith(Path other) {
        return other.getFileSystem().equals(system) && syntax.endsWith(syntaxOf(other));
    }

    @Override
    public Path normalize() {
        return wrap(syntax.normalize());
    }

    @Override
    public Path resolve(Path other) {
        return wrap(syntax.resolve(syntaxOf(other)));
    }

    @Override
    public Path relativize(Path other) {
        return wrap(syntax.relativize(syntaxOf(other)));
    }

    @Override
    public VirtualPath toAbsolutePath() {
        return wrap(Path.of("/").resolve(syntax));
    }

    @Override
    public Path toRealPath(LinkOption... options) throws IOException {
        if (!Files.exists(this)) {
            throw new NoSuchFileException(toString());
        }
        return toAbsolutePath().normalize();
    }

    @Override
    public File toFile() {
        throw VirtualFileSystem.unsupported("java.io.File", "use java.nio.file.Files or FileChannel.open");
    }

    @Override
    public URI toUri() {
        throw VirtualFileSystem.unsupported("a URI", "pass the Path itself");
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
        throw new ProviderMismatchException("a simulated directory cannot be watched");
    }

    @Override
    public int compareTo(Path other) {
        return syntax.compareTo(((VirtualPath) other).syntax);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VirtualPath path && system.equals(path.system) && syntax.equals(path.syntax);
    }

    /** Omits the file system, whose identity hash code would differ between runs. */
    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        return syntax.toString().replace(File.separatorChar, '/');
    }
}
