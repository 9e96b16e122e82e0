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
        return mapFiles(file -> file);
    }

    /**
     * Returns a copy with the same paths, in which the function has replaced each file. The function is called in path
     * order.
     */
    FilePathIndex mapFiles(UnaryOperator<FileContents> mapper) {
        var copy = new FilePathIndex();
        new TreeMap<>(files).forEach((path, file) -> copy.put(path, mapper.apply(file)));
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
        var previousPath = paths.put(file, path);
        if (previousPath != null) {
            files.remove(previousPath);
        }
        var replacedFile = files.put(path, file);
        if (replacedFile != null) {
            paths.remove(replacedFile);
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

    long allocatedBytes() {
        return files.values().stream().mapToLong(FileContents::allocatedBytes).sum();
    }
}
