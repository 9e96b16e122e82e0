package io.ringsim.streaming.files;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import akka.Done;
import akka.util.ByteString;
import io.ringsim.data.Bytes;
import io.ringsim.storage.disk.PlatformFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The files below a directory. Thread-safe, and all methods block.
 *
 * <p>A transfer to {@code d} stages its files in {@code .d.ringsim-NUMBER/new}. The commit fsyncs them, renames
 * {@code d} to {@code .d.ringsim-old}, and renames the staged directory to {@code d}. The old directory therefore holds
 * the committed files exactly when {@code d} is missing.
 *
 * <p>A transfer removes the work directories of all earlier transfers. It renames them before it deletes anything, so a
 * transfer that is still running in another process fails instead of committing a part of its files.
 */
final class DirectoryFileSet implements FileSet {
    private static final String STAGED = "new";

    private final Path path;
    private @Nullable Path work;

    private interface FileOperation<T> {
        T run() throws IOException;
    }

    DirectoryFileSet(Path directory) {
        this.path = directory.toAbsolutePath();
        if (path.normalize().getParent() == null) {
            throw new IllegalArgumentException(path + " is the root of a file system: use a directory below it");
        }
    }

    boolean hasSamePath(FileSet other) {
        return other instanceof DirectoryFileSet that && path.normalize().equals(that.path.normalize());
    }

    @Override
    public CompletionStage<List<Entry>> list() {
        return attempt(() -> {
            var entries = new ArrayList<Entry>();
            collect(committed(), "", entries);
            return entries;
        });
    }

    private static void collect(Path directory, String prefix, List<Entry> entries) throws IOException {
        var children = children(directory);
        if (children.isEmpty() && !prefix.isEmpty()) {
            entries.add(new Entry(prefix, 0, ""));
        }
        for (var child : children) {
            var name = prefix + child.getFileName();
            if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                collect(child, name + "/", entries);
            } else {
                entries.add(entry(name, child));
            }
        }
    }

    private static Entry entry(String name, Path file) throws IOException {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!attributes.isRegularFile()) {
            throw new IOException(file + " is a symbolic link or a special file: replace it with a regular file");
        }
        // The version has a fixed length, so that real file times cannot change the message sizes of a simulation.
        var version = Bytes.ofLong(attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS))
                        .toHex()
                + Bytes.ofLong(Objects.hashCode(attributes.fileKey())).toHex();
        return new Entry(name, attributes.size(), version);
    }

    @Override
    public CompletionStage<ByteString> read(Entry file, long offset, int length) {
        return attempt(() -> {
            checkName(file.name());
            var location = committed().resolve(file.name());
            var content = new byte[length];
            var buffer = ByteBuffer.wrap(content);
            try (var channel = FileChannel.open(location, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
                int count = 0;
                while (buffer.hasRemaining() && count >= 0) {
                    count = channel.read(buffer, offset + buffer.position());
                }
            }
            if (buffer.hasRemaining() || !entry(file.name(), location).equals(file)) {
                throw new IOException(location + " changed while it was read: fetch the set again");
            }
            return ByteString.fromArrayUnsafe(content);
        });
    }

    @Override
    public synchronized CompletionStage<Done> write(String name, long offset, ByteString content) {
        return attempt(() -> {
            checkName(name);
            var staged = work().resolve(STAGED);
            if (offset == 0) {
                createParents(staged, name);
                checkSpelling(staged.resolve(name), name);
            }
            if (!name.endsWith("/")) {
                var mode = offset == 0 ? StandardOpenOption.CREATE_NEW : StandardOpenOption.APPEND;
                try (var channel = FileChannel.open(staged.resolve(name), StandardOpenOption.WRITE, mode)) {
                    var buffer = content.asByteBuffer();
                    while (buffer.hasRemaining()) {
                        channel.write(buffer);
                    }
                }
            }
            return Done.done();
        });
    }

    /** On Windows, a name such as {@code C:/x} or {@code nul} would refer to a file outside the directory. */
    private void checkName(String name) throws IOException {
        Entry.checkName(name);
        if (PlatformFiles.isWindows(path)
                && !Arrays.stream(name.split("/", -1)).allMatch(PlatformFiles::isValidOnWindows)) {
            throw new IOException("Windows does not allow the file name '" + name + "': rename the file in the source");
        }
    }

    /** Rejects a name that a case-insensitive file system would merge with an earlier name. */
    private static void checkSpelling(Path file, String name) throws IOException {
        var wanted = String.valueOf(file.getFileName());
        var existing = Files.exists(file) ? String.valueOf(file.toRealPath().getFileName()) : wanted;
        if (!existing.equals(wanted) && existing.equalsIgnoreCase(wanted)) {
            throw new IOException("'" + name + "' collides with '" + existing
                    + "' on a case-insensitive file system: rename one of them in the source");
        }
    }

    /** Never creates the staged directory itself, which a later transfer may have removed. */
    private static void createParents(Path staged, String name) throws IOException {
        for (int end = name.indexOf('/'); end >= 0; end = name.indexOf('/', end + 1)) {
            var parent = staged.resolve(name.substring(0, end));
            if (!Files.isDirectory(parent)) {
                Files.createDirectory(parent);
            }
            checkSpelling(parent, name);
        }
    }

    @Override
    public synchronized CompletionStage<Done> commit() {
        return attempt(() -> {
            var staged = work().resolve(STAGED);
            var target = target();
            for (var path : bottomUp(staged)) {
                sync(path);
            }
            if (Files.exists(target)) {
                if (PlatformFiles.isPosix(target)) {
                    Files.setPosixFilePermissions(staged, Files.getPosixFilePermissions(target));
                }
                rename(target, old(target));
            }
            rename(staged, target);
            sync(parent(target));
            deleteReplaced(target);
            return Done.done();
        });
    }

    /** Logs a failure instead of throwing, because the new files are already visible. */
    private void deleteReplaced(Path target) {
        try {
            if (Files.exists(old(target))) {
                rename(old(target), work().resolve("replaced"));
            }
            deleteWork();
        } catch (IOException | UncheckedIOException failed) {
            LoggerFactory.getLogger(DirectoryFileSet.class)
                    .warn("cannot delete the replaced files of {}", target, failed);
        }
    }

    @Override
    public synchronized CompletionStage<Done> abort() {
        return attempt(() -> {
            restore(target());
            deleteWork();
            return Done.done();
        });
    }

    /** Returns the work directory of the current transfer, which the first call creates. */
    private Path work() throws IOException {
        if (work == null) {
            var target = target();
            restore(target);
            createDurably(parent(target));
            var siblings = children(parent(target));
            var created = Files.createTempDirectory(parent(target), prefix(target));
            work = created;
            var leftover = Pattern.compile(Pattern.quote(prefix(target)) + "(old|\\d+)");
            for (var sibling : siblings) {
                if (leftover.matcher(String.valueOf(sibling.getFileName())).matches()) {
                    delete(rename(sibling, created.resolve("leftover")));
                }
            }
            Files.createDirectory(created.resolve(STAGED));
        } else if (!Files.exists(work)) {
            throw new IOException("the staged files were removed: run only one transfer to " + path + " at a time");
        }
        return work;
    }

    private void deleteWork() throws IOException {
        var finished = work;
        work = null;
        if (finished != null && Files.exists(finished)) {
            delete(finished);
        }
    }

    /** Rolls back a commit that stopped between its two renames. */
    private static void restore(Path target) throws IOException {
        if (isHalfReplaced(target)) {
            rename(old(target), target);
            sync(parent(target));
        }
    }

    private static boolean isHalfReplaced(Path target) {
        return !Files.exists(target) && Files.exists(old(target));
    }

    private Path committed() throws IOException {
        var target = target();
        return isHalfReplaced(target) ? old(target) : target;
    }

    /** Resolves symbolic links, so that a commit replaces the directory and not a link to it. */
    private Path target() throws IOException {
        if (Files.isDirectory(path)) {
            return path.toRealPath();
        }
        if (Files.exists(path)) {
            throw new IOException(path + " is not a directory");
        }
        return (Files.isSymbolicLink(path) ? path.resolveSibling(Files.readSymbolicLink(path)) : path).normalize();
    }

    private static String prefix(Path target) {
        return "." + target.getFileName() + ".ringsim-";
    }

    private static Path old(Path target) {
        return target.resolveSibling(prefix(target) + "old");
    }

    private static Path parent(Path directory) {
        return requireNonNull(directory.getParent());
    }

    private static void createDurably(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            createDurably(parent(directory));
            Files.createDirectories(directory);
            sync(parent(directory));
        }
    }

    private static List<Path> children(Path directory) throws IOException {
        try (var children = Files.list(directory)) {
            return children.sorted().toList();
        }
    }

    private static List<Path> bottomUp(Path directory) throws IOException {
        try (var tree = Files.walk(directory)) {
            return tree.sorted(Comparator.reverseOrder()).toList();
        }
    }

    private static void delete(Path directory) throws IOException {
        for (var path : bottomUp(directory)) {
            Files.delete(path);
        }
    }

    private static Path rename(Path from, Path to) throws IOException {
        return Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void sync(Path fileOrDirectory) throws IOException {
        if (Files.isDirectory(fileOrDirectory)) {
            PlatformFiles.syncDirectory(fileOrDirectory);
            return;
        }
        // Windows only flushes a file that is open for writing.
        try (var channel = FileChannel.open(fileOrDirectory, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    private static <T> CompletionStage<T> attempt(FileOperation<T> operation) {
        try {
            return completedFuture(operation.run());
        } catch (IOException | UncheckedIOException | IllegalArgumentException failed) {
            return failedFuture(failed);
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
