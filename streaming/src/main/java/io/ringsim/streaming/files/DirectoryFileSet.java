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

    /** The work directory of the current transfer, or null if none has been created. */
    private @Nullable Path workDirectory;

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
            collect(committedDirectory(), "", entries);
            return entries;
        });
    }

    private static void collect(Path directory, String prefix, List<Entry> entries) throws IOException {
        var children = listChildren(directory);
        if (children.isEmpty() && !prefix.isEmpty()) {
            entries.add(new Entry(prefix, /* size= */ 0, /* version= */ ""));
        }
        for (var child : children) {
            var name = prefix + child.getFileName();
            if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                collect(child, name + "/", entries);
            } else {
                entries.add(readEntry(name, child));
            }
        }
    }

    private static Entry readEntry(String name, Path file) throws IOException {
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
        return attempt(() -> readCommitted(file, offset, length));
    }

    private ByteString readCommitted(Entry file, long offset, int length) throws IOException {
        checkName(file.name());
        var location = committedDirectory().resolve(file.name());
        var content = new byte[length];
        var buffer = ByteBuffer.wrap(content);
        try (var channel = FileChannel.open(location, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            int count = 0;
            while (buffer.hasRemaining() && count >= 0) {
                count = channel.read(buffer, offset + buffer.position());
            }
        }
        if (buffer.hasRemaining() || !readEntry(file.name(), location).equals(file)) {
            throw new IOException(location + " changed while it was read: fetch the set again");
        }
        return ByteString.fromArrayUnsafe(content);
    }

    @Override
    public synchronized CompletionStage<Done> write(String name, long offset, ByteString content) {
        return attempt(() -> writeStaged(name, offset, content));
    }

    private Done writeStaged(String name, long offset, ByteString content) throws IOException {
        checkName(name);
        var staged = getOrCreateWorkDirectory().resolve(STAGED);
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
    }

    /**
     * Rejects a name that could refer to a file outside the directory. On Windows, this includes names such as {@code
     * C:/x} and {@code nul}.
     */
    private void checkName(String name) throws IOException {
        Entry.checkName(name);
        if (PlatformFiles.isWindows(path)
                && !Arrays.stream(name.split("/", -1)).allMatch(PlatformFiles::isValidOnWindows)) {
            throw new IOException("Windows does not allow the file name '" + name + "': rename the file in the source");
        }
    }

    /** Rejects a name that a case-insensitive file system would merge with an earlier name. */
    private static void checkSpelling(Path file, String name) throws IOException {
        var requested = String.valueOf(file.getFileName());
        var existing = Files.exists(file) ? String.valueOf(file.toRealPath().getFileName()) : requested;
        if (!existing.equals(requested) && existing.equalsIgnoreCase(requested)) {
            throw new IOException("'" + name + "' collides with '" + existing
                    + "' on a case-insensitive file system: rename one of them in the source");
        }
    }

    /**
     * Creates the parent directories of a file below the staged directory. Never creates the staged directory itself, so
     * that this transfer fails if a later transfer has removed that directory.
     */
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
        return attempt(this::commitStaged);
    }

    private Done commitStaged() throws IOException {
        var staged = getOrCreateWorkDirectory().resolve(STAGED);
        var target = resolveTarget();
        for (var stagedPath : listBottomUp(staged)) {
            sync(stagedPath);
        }

        if (Files.exists(target)) {
            if (PlatformFiles.isPosix(target)) {
                Files.setPosixFilePermissions(staged, Files.getPosixFilePermissions(target));
            }
            rename(target, oldDirectory(target));
        }
        rename(staged, target);
        sync(parent(target));
        deleteReplaced(target);
        return Done.done();
    }

    /**
     * Deletes the replaced files and the work directory. Logs a failure instead of throwing, because the new files are
     * already visible.
     */
    private void deleteReplaced(Path target) {
        try {
            if (Files.exists(oldDirectory(target))) {
                rename(oldDirectory(target), getOrCreateWorkDirectory().resolve("replaced"));
            }
            deleteWorkDirectory();
        } catch (IOException | UncheckedIOException e) {
            LoggerFactory.getLogger(DirectoryFileSet.class).warn("cannot delete the replaced files of {}", target, e);
        }
    }

    @Override
    public synchronized CompletionStage<Done> abort() {
        return attempt(() -> {
            rollBackIfHalfReplaced(resolveTarget());
            deleteWorkDirectory();
            return Done.done();
        });
    }

    /** Returns the work directory of the current transfer. The first call rolls back an interrupted commit, creates
     * the directory, and removes the work directories of earlier transfers.
     */
    private Path getOrCreateWorkDirectory() throws IOException {
        if (workDirectory == null) {
            var target = resolveTarget();
            rollBackIfHalfReplaced(target);
            createDurably(parent(target));
            var siblings = listChildren(parent(target));
            var created = Files.createTempDirectory(parent(target), prefix(target));
            workDirectory = created;
            var leftover = Pattern.compile(Pattern.quote(prefix(target)) + "(old|\\d+)");
            for (var sibling : siblings) {
                if (leftover.matcher(String.valueOf(sibling.getFileName())).matches()) {
                    delete(rename(sibling, created.resolve("leftover")));
                }
            }
            Files.createDirectory(created.resolve(STAGED));
        } else if (!Files.exists(workDirectory)) {
            throw new IOException("the staged files were removed: run only one transfer to " + path + " at a time");
        }
        return workDirectory;
    }

    private void deleteWorkDirectory() throws IOException {
        var finished = workDirectory;
        workDirectory = null;
        if (finished != null && Files.exists(finished)) {
            delete(finished);
        }
    }

    /** Rolls back a commit that stopped between its two renames. */
    private static void rollBackIfHalfReplaced(Path target) throws IOException {
        if (isHalfReplaced(target)) {
            rename(oldDirectory(target), target);
            sync(parent(target));
        }
    }

    private static boolean isHalfReplaced(Path target) {
        return !Files.exists(target) && Files.exists(oldDirectory(target));
    }

    private Path committedDirectory() throws IOException {
        var target = resolveTarget();
        return isHalfReplaced(target) ? oldDirectory(target) : target;
    }

    /** Resolves symbolic links, so that a commit replaces the directory and not a link to it. */
    private Path resolveTarget() throws IOException {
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

    private static Path oldDirectory(Path target) {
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

    private static List<Path> listChildren(Path directory) throws IOException {
        try (var children = Files.list(directory)) {
            return children.sorted().toList();
        }
    }

    private static List<Path> listBottomUp(Path directory) throws IOException {
        try (var tree = Files.walk(directory)) {
            return tree.sorted(Comparator.reverseOrder()).toList();
        }
    }

    private static void delete(Path directory) throws IOException {
        for (var path : listBottomUp(directory)) {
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
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            return failedFuture(e);
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
