package io.ringsim.runtime.disk;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A bidirectional map between the paths and the files of a simulated disk. A file has at most one path. */
final class FilePathIndex {
    private final Map<String, FileContents> files = new LinkedHashMap<>();
    private final IdentityHashMap<FileContents, String> paths = new IdentityHashMap<>();

    FilePathIndex copy() {
        return replacing(file -> file);
    }

    /**
     * Returns a copy with the same paths, in which the function has replaced each file. The function is called in path
     * order.
     */
    FilePathIndex replacing(UnaryOperator<FileContents> other) {
        var copy = new FilePathIndex();
        new TreeMap<>(files).forEach((path, file) -> copy.put(path, other.apply(file)));
        return copy;
    }

    Optional<FileContents> find(String path) {
        return Optional.ofNullable(files.get(path));
    }

    Optional<String> path(FileContents file) {
        return Optional.ofNullable(paths.get(file));
    }

    /** Maps the path to the file, and removes any previous mapping of either. */
    void put(String path, FileContents file) {
        var before = paths.put(file, path);
        if (before != null) {
            files.remove(before);
        }
        var replaced = files.put(path, file);
        if (replaced != null) {
            paths.remove(replaced);
        }
    }

    void remove(String path, FileContents file) {
        if (files.remove(path, file)) {
            paths.remove(file);
        }
    }

    void removeBelow(String directory) {
        files.keySet().removeIf(path -> path.startsWith(directory + "/"));
        paths.values().removeIf(path -> path.startsWith(directory + "/"));
    }

    Set<String> paths() {
        return files.keySet();
    }

    long allocated() {
        return files.values().stream().mapToLong(FileContents::allocated).sum();
    }
}
