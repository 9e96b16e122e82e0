package io.ringsim.runtime.disk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The directory entries of a simulated disk, in two versions: the current entries, and the fsynced entries that survive
 * a crash.
 */
public final class FileNames {
    /**
     * An unsynced creation ({@code to} only), deletion ({@code from} only) or rename (both).
     *
     * @param directories the parents of these paths
     */
    private record Change(Optional<String> from, Optional<String> to, FileContents file, List<String> directories) {
        /** Applies the change to a set of paths. A file never has two paths. */
        void apply(FilePathIndex names) {
            from.ifPresent(path -> names.remove(path, file));
            to.ifPresent(path -> names.put(path, file));
        }
    }

    private final FilePathIndex current;
    private final FilePathIndex durable;
    private final Set<String> directories;
    private final Set<String> unsyncedDirectories = new LinkedHashSet<>();
    private final Set<String> deletedDirectories = new LinkedHashSet<>(); // since the last fsync of their parents
    private final List<Change> unsynced = new ArrayList<>();

    /** By directory, the paths whose durable entry may be outdated, so that an fsync need not visit the others. */
    private final Map<String, Set<String>> outdated = new HashMap<>();

    private final boolean losesAllUnsynced;
    private long allocated;

    /**
     * Creates an empty file system.
     *
     * @param losesAllUnsynced whether a crash loses all unsynced changes to names and contents, instead of a random
     *     subset
     */
    public FileNames(boolean losesAllUnsynced) {
        this(new FilePathIndex(), new LinkedHashSet<>(), losesAllUnsynced);
    }

    private FileNames(FilePathIndex files, Set<String> directories, boolean losesAllUnsynced) {
        this.losesAllUnsynced = losesAllUnsynced;
        this.durable = files;
        this.current = files.copy();
        this.directories = directories;
        this.allocated = files.allocated();
    }

    public Optional<FileContents> find(String path) {
        return current.find(path);
    }

    public boolean isUnsynced(String path, long bytes) {
        var file = current.find(path).orElse(null);
        return file != null && (file.isUnsynced(bytes) || isEntryUnsynced(path));
    }

    /** Returns whether a file was created, renamed or deleted at this path since the last fsync of its directory. */
    public boolean isEntryUnsynced(String path) {
        return !durable.find(path).equals(current.find(path));
    }

    /** Returns the paths of all files, as a view. */
    public Set<String> paths() {
        return current.paths();
    }

    public boolean isDirectory(String path) {
        return path.equals(DiskPath.ROOT) || directories.contains(path);
    }

    public List<String> list(String directory) {
        var names = new TreeSet<String>();
        for (var path : current.paths()) {
            if (DiskPath.isIn(path, directory)) {
                names.add(DiskPath.name(path));
            }
        }
        for (var path : directories) {
            if (DiskPath.isIn(path, directory)) {
                names.add(DiskPath.name(path) + "/");
            }
        }
        return List.copyOf(names);
    }

    public boolean isEmpty(String directory) {
        return list(directory).isEmpty();
    }

    /** Creates a file. Missing parent directories are created too, and are durable at once. */
    public FileContents create(String path, Optional<FileContents> content) {
        addParents(path, directories);
        var file = content.map(FileContents::linked).orElseGet(() -> new FileContents(!losesAllUnsynced));
        allocated += file.allocated();
        change(Optional.empty(), Optional.of(path), file);
        return file;
    }

    private static void addParents(String path, Set<String> directories) {
        var above = DiskPath.parent(path);
        while (!above.equals(DiskPath.ROOT) && directories.add(above)) {
            above = DiskPath.parent(above);
        }
    }

    /** Creates a directory that a crash may lose, with all its content, until its parent is fsynced. */
    public void createDirectory(String path) {
        directories.add(path);
        unsyncedDirectories.add(path);
    }

    /** A file that moves into a new directory makes that directory durable, so that a crash cannot lose the file. */
    public void rename(String from, String to, FileContents file) {
        unsyncedDirectories.removeIf(path -> to.startsWith(path + "/") && !from.startsWith(path + "/"));
        find(to).filter(replaced -> replaced != file).ifPresent(replaced -> allocated -= replaced.allocated());
        change(Optional.of(from), Optional.of(to), file);
    }

    public void delete(String path, FileContents file) {
        allocated -= file.allocated();
        change(Optional.of(path), Optional.empty(), file);
    }

    public void deleteDirectory(String path) {
        directories.remove(path);
        unsyncedDirectories.remove(path);
        deletedDirectories.add(path);
    }

    /** Changes the content of a file. A file that was deleted while it is open occupies no space. */
    public void modify(FileContents file, Runnable modification) {
        long before = file.allocated();
        modification.run();
        if (current.path(file).isPresent()) {
            allocated += file.allocated() - before;
        }
    }

    private void change(Optional<String> from, Optional<String> to, FileContents file) {
        var change = new Change(from, to, file, new ArrayList<>(2));
        from.ifPresent(path -> involve(change, path));
        to.ifPresent(path -> involve(change, path));
        change.apply(current);
        unsynced.add(change);
    }

    private void involve(Change change, String path) {
        var directory = DiskPath.parent(path);
        change.directories().add(directory);
        if (durable.find(path).isPresent()) {
            outdated.computeIfAbsent(directory, any -> new LinkedHashSet<>()).add(path);
        }
    }

    public void sync(String directory) {
        unsyncedDirectories.removeIf(path -> DiskPath.isIn(path, directory));
        for (var deleted : List.copyOf(deletedDirectories)) {
            if (DiskPath.isIn(deleted, directory) && deletedDirectories.remove(deleted) && !isDirectory(deleted)) {
                sync(deleted); // so that none of its files returns
            }
        }
        if (unsynced.isEmpty()) {
            return;
        }
        for (var path : Objects.requireNonNullElse(outdated.remove(directory), List.<String>of())) {
            durable.find(path)
                    .filter(file -> !current.find(path).equals(Optional.of(file)))
                    .ifPresent(file -> durable.remove(path, file));
        }
        // Renames are atomic, so a file that moved out of this directory becomes durable at its new path.
        for (var change : unsynced) {
            if (change.directories().contains(directory)) {
                current.path(change.file()).ifPresent(path -> durable.put(path, change.file()));
            }
        }
        unsynced.removeIf(change -> change.directories().contains(directory)
                || durable.path(change.file()).equals(current.path(change.file())));
    }

    public long allocated() {
        return allocated;
    }

    /**
     * Returns the entries that remain after a power loss: the synced entries, plus a random subset of the unsynced
     * changes.
     */
    public FileNames afterCrash(RandomGenerator random) {
        var left = durable.copy();
        for (var change : survivingChanges(random)) {
            change.apply(left);
        }
        var directoriesLeft = new LinkedHashSet<>(directories);
        for (var path : left.paths()) {
            addParents(path, directoriesLeft); // a file whose deletion is lost returns with its directory
        }
        for (var directory : unsyncedDirectories) {
            if (losesAllUnsynced || random.nextBoolean()) {
                directoriesLeft.removeIf(path -> (path + "/").startsWith(directory + "/"));
                left.removeBelow(directory);
            }
        }
        return new FileNames(left.replacing(file -> file.afterCrash(random)), directoriesLeft, losesAllUnsynced);
    }

    /**
     * Returns a random subset of the unsynced changes, oldest first. A name is reused only after the change that freed
     * it. Otherwise a crash during a log rotation would lose an fsynced file under both its names.
     */
    private List<Change> survivingChanges(RandomGenerator random) {
        var survives = new boolean[unsynced.size()];
        for (int i = 0; i < survives.length; i++) {
            survives[i] = !losesAllUnsynced && random.nextBoolean();
        }
        var surviving = new ArrayDeque<Change>();
        var reused = new HashSet<String>();
        for (int i = survives.length - 1; i >= 0; i--) {
            var change = unsynced.get(i);
            if (survives[i] || change.from().filter(reused::contains).isPresent()) {
                surviving.addFirst(change);
                change.to().ifPresent(reused::add);
            }
        }
        return List.copyOf(surviving);
    }

    /** Returns an independent file system with the current names and contents, fsynced or not. */
    public FileNames snapshot() {
        return new FileNames(
                current.replacing(FileContents::snapshot), new LinkedHashSet<>(directories), losesAllUnsynced);
    }
}
